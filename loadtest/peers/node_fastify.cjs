// A site with a rate limit before its page: `node node_fastify.cjs rate-limiter-flexible|simpul PORT SITE_PORT`.

const fastify = require("fastify");

const { LIMITERS, totalCounted } = require("./node_limiters.cjs");

const USERS = Array.from({ length: 100 }, (_, user) => `user:${user}`);
const [library, port, sitePort] = process.argv.slice(2);
const limiter = LIMITERS[library](port, 1_000_000);
let requests = 0;

async function limitRate(request, reply) {
  const { allowed, remaining } = await limiter.hit(USERS[requests++ % USERS.length]);
  reply.header("RateLimit-Remaining", remaining);
  if (!allowed) return reply.code(429).send();
}

const site = fastify();
site.get("/", { onRequest: limitRate }, async () => ({ hello: "world" }));
site.get("/counted", () => totalCounted(limiter, USERS));
site.listen({ host: "127.0.0.1", port: Number(sitePort) });
