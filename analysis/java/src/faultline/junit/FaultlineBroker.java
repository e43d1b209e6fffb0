// SPDX-License-Identifier: Apache-2.0
package faultline.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Starts Faultline's brokers for a test. Tests receive them as a parameter: a {@link Broker}, or the
 * whole {@link Cluster}.
 *
 * <p>On a method, they are for this test only. On a class, all its tests share them, and each test
 * finds them running and without errors on demand; topics and records stay.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ExtendWith(FaultlineExtension.class)
public @interface FaultlineBroker {
  /** How many brokers replicate to each other: 1 to 9. */
  int brokers() default 1;

  /** Kafka's configurations of the brokers, such as {@code "num.partitions=3"}. */
  String[] config() default {};

  /** The protocol for clients: also {@code "SSL"}, {@code "SASL_PLAINTEXT"} or {@code "SASL_SSL"}. See {@link Cluster#clientSettings()}. */
  String security() default "PLAINTEXT";

  /**
   * A system property that contains the bootstrap servers meanwhile. With Spring Boot, use {@code
   * "spring.kafka.bootstrap-servers"}, and put this annotation on the class, above that of Spring.
   * The class then gets a new application context, which also has the settings for {@link #security()}.
   */
  String property() default "";
}
