// SPDX-License-Identifier: Apache-2.0
package faultline.junit;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Faultline's brokers that replicate to each other, or a single one. They run until {@link #close()},
 * and also end with this process, if that is killed.
 */
public final class Cluster implements AutoCloseable {
  /** A request that failed on demand: its API, the {@code client.id}, and the broker. */
  public record Triggered(String api, String client, int broker) {}

  static final String PLAINTEXT = "PLAINTEXT";

  private final Process process;
  private final Control control;
  private final List<Broker> brokers = new ArrayList<>();
  private final String security;

  private Cluster(Program.Started started, String security) {
    this.security = security;
    process = started.process();
    control = new Control(started.control());
    for (String address : started.addresses()) brokers.add(new Broker(this, brokers.size() + 1, address));
  }

  /** Starts brokers with these configurations of Kafka, such as {@code "num.partitions=3"}. */
  public static Cluster start(int brokers, String... config) {
    return startSecure(brokers, PLAINTEXT, config);
  }

  /** Like {@link #start}, with a protocol for clients: {@code "SSL"}, {@code "SASL_PLAINTEXT"} or {@code "SASL_SSL"}. */
  public static Cluster startSecure(int brokers, String security, String... config) {
    return new Cluster(Program.start(brokers, security, config), security);
  }

  /** Returns a new map with everything that a client needs to connect, as a user with all permissions. */
  public Map<String, Object> clientSettings() {
    Map<String, Object> settings = new HashMap<>(securitySettings());
    settings.put("bootstrap.servers", bootstrapServers());
    return settings;
  }

  /** The value for the client setting {@code bootstrap.servers}. */
  public String bootstrapServers() {
    return brokers.stream().map(Broker::bootstrapServers).collect(Collectors.joining(","));
  }

  /** Returns a broker by its node id, from 1. */
  public Broker broker(int id) {
    return brokers.get(id - 1);
  }

  /** Returns the leader of partition 0. After a failure, it waits for the new leader. */
  public Broker leader(String topic) {
    return leader(topic, 0);
  }

  public Broker leader(String topic, int partition) {
    return broker(Json.number(Json.read(control.get("/topics/" + topic + "/" + partition + "/leader")), "broker"));
  }

  /** Cuts the network between these brokers and the others. They still reach each other, and clients all of them. */
  public void cut(int... ids) {
    String list = Arrays.stream(ids).mapToObj(String::valueOf).collect(Collectors.joining(","));
    control.post("/brokers/" + list + "/cut", "");
  }

  /** Restores the network. */
  public void heal() {
    control.post("/heal", "");
  }

  /** Starts, resumes and reconnects all brokers, and removes all errors on demand. */
  public void repair() {
    control.post("/repair", "");
  }

  /** Fails the next request of this API, such as {@code fail("EndTxn", "lose_response")}: see {@link Failure}. */
  public void fail(String api, String error) {
    fail(Failure.of(api, error));
  }

  public void fail(Failure failure) {
    control.post("/errors", failure.json());
  }

  /** Returns the requests that failed on demand, in order. */
  public List<Triggered> triggered() {
    List<Triggered> found = new ArrayList<>();
    for (Object each : (List<?>) Json.read(control.get("/errors")).get("triggered")) {
      Map<?, ?> entry = (Map<?, ?>) each;
      found.add(new Triggered((String) entry.get("api"), (String) entry.get("client"), Json.number(entry, "broker")));
    }
    return found;
  }

  /**
   * Waits until a {@code read_committed} consumer can read at least {@code count} records of the topic.
   *
   * @throws AssertionError after the timeout; it says what is missing
   */
  public void waitForRecords(String topic, long count, Duration timeout) {
    waitFor(Map.of("topic", topic, "records", count, "timeout_ms", timeout.toMillis()));
  }

  /** Waits until the consumer group has committed past all records of the topic. Fails like {@link #waitForRecords}. */
  public void waitForGroup(String group, String topic, Duration timeout) {
    waitFor(Map.of("topic", topic, "group", group, "timeout_ms", timeout.toMillis()));
  }

  @Override
  public void close() {
    try {
      process.getOutputStream().close(); // the program then ends, and deletes all data
      process.waitFor();
    } catch (IOException | InterruptedException error) {
      process.destroyForcibly();
    }
  }

  Control control() {
    return control;
  }

  Map<String, String> securitySettings() {
    if (security.equals(PLAINTEXT)) return Map.of();
    Map<?, ?> keys = Json.read(control.get("/security"));
    Map<String, String> settings = new HashMap<>(Map.of("security.protocol", security));
    if (keys.get("ca") instanceof String certificate) {
      settings.put("ssl.truststore.type", "PEM");
      settings.put("ssl.truststore.certificates", certificate);
    }
    if (keys.get("mechanism") instanceof String mechanism) {
      settings.put("sasl.mechanism", mechanism);
      settings.put("sasl.jaas.config", "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"%s\" password=\"%s\";"
          .formatted(keys.get("username"), keys.get("password")));
    }
    return settings;
  }

  private void waitFor(Map<String, Object> goal) {
    try {
      control.postAndWait("/wait", Json.write(goal));
    } catch (IllegalArgumentException refused) {
      throw new AssertionError(refused.getMessage());
    }
  }
}
