// SPDX-License-Identifier: Apache-2.0
// Apache Camel: commits each input by hand after its result is acknowledged, and reads it again after an error.
package billing;

import java.util.Map;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.kafka.KafkaConstants;
import org.apache.camel.component.kafka.consumer.KafkaManualCommit;
import org.apache.camel.main.Main;

public class Service extends RouteBuilder {
  @Override
  @SuppressWarnings("unchecked")
  public void configure() {
    from("kafka:incoming?groupId=billing&autoOffsetReset=earliest&autoCommitEnable=false&allowManualCommit=true&breakOnFirstError=true")
        .unmarshal().json(Map.class)
        .process(exchange -> exchange.getMessage().getBody(Map.class).put("billed", true))
        .marshal().json()
        .to("kafka:orders")
        .process(exchange -> exchange.getMessage().getHeader(KafkaConstants.MANUAL_COMMIT, KafkaManualCommit.class).commit());
  }

  public static void main(String[] arguments) throws Exception {
    Main main = new Main();
    main.configure().addRoutesBuilder(new Service());
    main.run(arguments);
  }
}
