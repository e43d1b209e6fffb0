// SPDX-License-Identifier: Apache-2.0
// Apache Pekko Connectors: commits each input after its result is acknowledged. An error restarts the stream.
package billing;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.kafka.CommitterSettings;
import org.apache.pekko.kafka.ConsumerSettings;
import org.apache.pekko.kafka.ProducerMessage;
import org.apache.pekko.kafka.ProducerSettings;
import org.apache.pekko.kafka.Subscriptions;
import org.apache.pekko.kafka.javadsl.Committer;
import org.apache.pekko.kafka.javadsl.Consumer;
import org.apache.pekko.kafka.javadsl.Producer;
import org.apache.pekko.stream.RestartSettings;
import org.apache.pekko.stream.javadsl.RestartSource;

public class Service {
  private static final ObjectMapper JSON = new ObjectMapper();

  private static ProducerRecord<String, String> bill(String order) throws Exception {
    return new ProducerRecord<>("orders", JSON.readValue(order, ObjectNode.class).put("billed", true).toString());
  }

  public static void main(String[] arguments) {
    var brokers = System.getenv("BOOTSTRAP_SERVERS");
    var system = ActorSystem.create("billing");
    var reading = ConsumerSettings.create(system, new StringDeserializer(), new StringDeserializer())
        .withBootstrapServers(brokers).withGroupId("billing").withProperty("auto.offset.reset", "earliest");
    var writing = ProducerSettings.create(system, new StringSerializer(), new StringSerializer()).withBootstrapServers(brokers);

    RestartSource.onFailuresWithBackoff(RestartSettings.create(Duration.ofSeconds(3), Duration.ofSeconds(30), 0.2),
        () -> Consumer.committableSource(reading, Subscriptions.topics("incoming"))
            .map(input -> ProducerMessage.single(bill(input.record().value()), input.committableOffset()))
            .via(Producer.flexiFlow(writing))
            .map(result -> result.passThrough())
            .via(Committer.flow(CommitterSettings.create(system))))
        .run(system);
  }
}
