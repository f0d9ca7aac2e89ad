import { Body, Controller, Module, Post } from "@nestjs/common";
import { MailJobs } from "./mail-jobs";
import { MailerModule } from "./mailer";

@Controller()
class SignupController {
  constructor(private readonly jobs: MailJobs) {}

  @Post("signup")
  async signUp(@Body("email") email: string) {
    const job = await this.jobs.mails.enqueue("welcome", [email]);
    return { id: job.id };
  }
}

@Module({ imports: [MailerModule], controllers: [SignupController], providers: [MailJobs] })
export class AppModule {}
