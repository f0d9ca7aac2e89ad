// Reports the cookies that a job can see. A mail to "slow" lasts until SIGTERM, and then still needs the network.
import { once } from "node:events";
import { cookies } from "next/headers";

async function visibleCookies() {
  return (await cookies()).toString();
}

let outageFailuresLeft = 2;

export async function sendMail(to: string, language: string) {
  if (to === "during an outage" && outageFailuresLeft-- > 0) throw new Error("the mail server is down");
  if (to === "slow") {
    const terminated = once(process, "SIGTERM");
    console.log("sending slowly");
    await terminated;
    await fetch(`${process.env.SIMPUL_URL}/cluster/emptied`);
  }
  return { text: `welcome ${to} in ${language}`, cookies: await visibleCookies().catch(() => null) };
}
