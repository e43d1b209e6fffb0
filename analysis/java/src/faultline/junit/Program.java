// SPDX-License-Identifier: Apache-2.0
package faultline.junit;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Starts the broker's program, which the jar contains for Linux. On other systems, and with {@code
 * -Dfaultline.container=true}, it starts the container image that {@code faultline.image} names.
 */
final class Program {
  record Started(Process process, String control, List<String> addresses) {}

  private static final String PROGRAM = "faultline-broker";
  private static Path unpacked;

  private Program() {}

  static Started start(int brokers, String security, String... config) {
    List<String> command = new ArrayList<>();
    Path program = Boolean.getBoolean("faultline.container") ? null : unpack();
    if (program != null) {
      command.addAll(List.of(program.toString(), "--test-cluster", String.valueOf(brokers)));
    } else {
      command.addAll(inContainer(brokers));
    }
    if (!security.equals(Cluster.PLAINTEXT)) command.addAll(List.of("--security", security));
    for (String each : config) command.addAll(List.of("--set", each));
    try {
      Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
      BufferedReader output =
          new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
      String control = after("control on ", output.readLine(), command);
      String addresses = after("listening on ", output.readLine(), command);
      return new Started(process, control.replace("0.0.0.0", "127.0.0.1"), List.of(addresses.split(",")));
    } catch (IOException error) {
      throw new UncheckedIOException("cannot run " + String.join(" ", command), error);
    }
  }

  private static String after(String beginning, String line, List<String> command) {
    if (line != null && line.startsWith(beginning)) return line.substring(beginning.length());
    throw new IllegalStateException("the brokers did not start; see the error output of " + String.join(" ", command));
  }

  /** Returns the program for this machine, or null if the jar has none. */
  private static synchronized Path unpack() {
    if (unpacked != null) return unpacked;
    String processor = System.getProperty("os.arch").equals("aarch64") ? "arm64" : System.getProperty("os.arch");
    String name = System.getProperty("os.name").toLowerCase() + "-" + processor + "/" + PROGRAM;
    try (InputStream packed = Program.class.getResourceAsStream(name)) {
      if (packed == null) return null;
      Path program = Files.createTempDirectory("faultline-").resolve(PROGRAM);
      program.getParent().toFile().deleteOnExit();
      program.toFile().deleteOnExit(); // before its folder
      Files.copy(packed, program, StandardCopyOption.REPLACE_EXISTING);
      if (!program.toFile().setExecutable(true)) throw new IOException("cannot make " + program + " executable");
      unpacked = program;
      return unpacked;
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }

  private static List<String> inContainer(int brokers) {
    String image = System.getProperty("faultline.image", PROGRAM);
    System.err.printf("faultline: this jar has no broker for %s on %s; starting the container image %s%n",
        System.getProperty("os.name"), System.getProperty("os.arch"), image);
    int port = freePorts(brokers + 1);
    List<String> command = new ArrayList<>(List.of("docker", "run", "--rm", "--interactive", "--entrypoint", "/usr/bin/" + PROGRAM));
    for (int i = 0; i <= brokers; i++) command.addAll(List.of("--publish", "127.0.0.1:" + (port + i) + ":" + (port + i)));
    command.addAll(List.of(image, "--test-cluster", String.valueOf(brokers), "--control", "0.0.0.0:" + port,
        "--listen", "0.0.0.0:" + (port + 1), "--advertise", "127.0.0.1:" + (port + 1)));
    return command;
  }

  /** Returns the first of several free ports in a row, below those that the system assigns to connections. */
  private static int freePorts(int count) {
    while (true) {
      int first = 20_000 + new Random().nextInt(10_000);
      int free = 0;
      while (free < count && isFree(first + free)) free++;
      if (free == count) return first;
    }
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException taken) {
      return false;
    }
  }
}
