// SPDX-License-Identifier: Apache-2.0
// Spring Kafka: the container commits after the listener returns, and the listener waits for its result to be acknowledged.
// The default error handler skips an input after ten attempts, so this one retries without a limit.
package billing;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;
import tools.jackson.databind.json.JsonMapper;

@SpringBootApplication
public class Service {
  private final KafkaTemplate<String, String> kafka;
  private final JsonMapper json;

  public Service(KafkaTemplate<String, String> kafka, JsonMapper json) {
    this.kafka = kafka;
    this.json = json;
  }

  @Bean
  static DefaultErrorHandler errorHandler() {
    return new DefaultErrorHandler(new FixedBackOff(1000, FixedBackOff.UNLIMITED_ATTEMPTS));
  }

  @KafkaListener(topics = "incoming")
  public void bill(String order) throws Exception {
    kafka.send("orders", json.readTree(order).asObject().put("billed", true).toString()).get();
  }

  public static void main(String[] arguments) {
    SpringApplication.run(Service.class, arguments);
  }
}
