// Closes at shutdown, as a database does. A mail to "slow" lasts until SIGTERM, and then still needs the network.
import { once } from "node:events";
import { Injectable, Module } from "@nestjs/common";

@Injectable()
export class Mailer {
  private isOpen = false;
  private outageFailuresLeft = 2;

  onModuleInit() {
    this.isOpen = true;
  }

  onModuleDestroy() {
    this.isOpen = false;
    console.log("mailer closed");
  }

  async send(to: string) {
    if (to === "during an outage" && this.outageFailuresLeft-- > 0) throw new Error("the mail server is down");
    if (to === "slow") {
      const terminated = once(process, "SIGTERM");
      console.log("sending slowly");
      await terminated;
      await fetch(`${process.env.SIMPUL_URL}/cluster/emptied`);
    }
    return this.isOpen ? `welcome ${to}` : "the mailer was closed";
  }
}

@Module({ providers: [Mailer], exports: [Mailer] })
export class MailerModule {}
