import { Body, Controller, Module, Post } from "@nestjs/common";
import { JobClient, JobClientModule } from "./job-client";
import { MailJobs } from "./mail-jobs";
import { MailerModule } from "./mailer";

@Controller()
class SignupController {
  constructor(
    private readonly client: JobClient,
    private readonly jobs: MailJobs,
  ) {}

  @Post("signup")
  async signUp(@Body("email") email: string) {
    const connection = await this.client.pool.connect();
    await connection.query("BEGIN");
    const job = await this.client.outbox.enqueue(connection, this.jobs.mails.call("welcome", [email]));
    await connection.query("COMMIT");
    connection.release();
    return { id: job.id };
  }
}

@Module({ imports: [JobClientModule, MailerModule], controllers: [SignupController], providers: [MailJobs] })
export class AppModule {}
