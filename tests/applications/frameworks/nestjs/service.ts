// SPDX-License-Identifier: Apache-2.0
// NestJS: KafkaJS commits an input after the handler returns, and retries if it throws. The handler waits for its result.
import { Controller, Inject, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { ClientKafka, ClientsModule, EventPattern, MicroserviceOptions, Payload, Transport } from "@nestjs/microservices";
import { lastValueFrom } from "rxjs";

const client = { brokers: process.env.BOOTSTRAP_SERVERS!.split(",") };

@Controller()
class Billing {
  constructor(@Inject("KAFKA") private readonly kafka: ClientKafka) {}

  @EventPattern("incoming")
  async bill(@Payload() order: object) {
    await lastValueFrom(this.kafka.emit("orders", { ...order, billed: true }));
  }
}

@Module({
  imports: [ClientsModule.register([{ name: "KAFKA", transport: Transport.KAFKA, options: { client, producerOnlyMode: true } }])],
  controllers: [Billing],
})
class BillingModule {}

async function start() {
  const app = await NestFactory.createMicroservice<MicroserviceOptions>(BillingModule, {
    transport: Transport.KAFKA,
    options: { client, consumer: { groupId: "billing" }, subscribe: { fromBeginning: true } },
  });
  app.enableShutdownHooks();
  await app.listen();
}

start();
