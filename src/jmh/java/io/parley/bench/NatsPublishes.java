package io.parley.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.net.InetAddress;
import java.net.Socket;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * Measures how many publishes NATS JetStream acknowledges, with three replicas in files, an id for
 * each and 256 in flight. {@code src/jmh/client.sh} runs it from its source.
 *
 * <p>Source: NATS documentation, "Client Protocol" and "JetStream wire API Reference".
 */
public final class NatsPublishes {
  private static final int IN_FLIGHT = 256;
  private static final int ATTEMPTS = 60;
  private static final String PAYLOAD = "x".repeat(200);
  private static final String STREAM =
      "{\"name\":\"bench\",\"subjects\":[\"bench\"],\"storage\":\"file\",\"num_replicas\":3}";

  private final BufferedReader in;
  private final BufferedWriter out;
  private final String client = UUID.randomUUID().toString();
  private long published;

  private NatsPublishes(Socket socket) throws IOException {
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(3000);
    in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
    out = new BufferedWriter(new OutputStreamWriter(socket.getOutputStream(), UTF_8));
    out.write(
        "CONNECT {\"verbose\":false,\"headers\":true}\r\nSUB answers 1\r\n"
            + request("$JS.API.STREAM.CREATE.bench", STREAM));
    awaitAnswer();
  }

  /**
   * Prints the rate.
   *
   * @param args the port of a server, and the seconds of warming and of measuring
   */
  public static void main(String[] args) throws Exception {
    for (int attempt = 1; ; attempt++) {
      try (Socket socket =
          new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(args[0]))) {
        NatsPublishes nats = new NatsPublishes(socket);
        for (int i = 0; i < IN_FLIGHT; i++) {
          nats.publish();
        }
        nats.rate(Long.parseLong(args[1]));
        System.out.printf(
            "%nNATS JetStream, %d in flight: %,d/s%n",
            IN_FLIGHT, nats.rate(Long.parseLong(args[1])));
        return;
      } catch (IOException e) {
        // The servers first have to elect a leader.
        if (attempt == ATTEMPTS) {
          throw e;
        }
        TimeUnit.SECONDS.sleep(1);
      }
    }
  }

  private static String request(String subject, String body) {
    return "PUB " + subject + " answers " + body.length() + "\r\n" + body + "\r\n";
  }

  private void publish() throws IOException {
    String headers = "NATS/1.0\r\nNats-Msg-Id: " + client + "." + published++ + "\r\n\r\n";
    int length = headers.length() + PAYLOAD.length();
    out.write("HPUB bench answers " + headers.length() + " " + length + "\r\n");
    out.write(headers + PAYLOAD + "\r\n");
  }

  private long rate(long seconds) throws IOException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    long acknowledged = 0;
    for (; System.nanoTime() - end < 0; acknowledged++) {
      awaitAnswer();
      publish();
    }
    return acknowledged / seconds;
  }

  private void awaitAnswer() throws IOException {
    while (true) {
      if (!in.ready()) {
        out.flush();
      }
      String line = in.readLine();
      if (line == null || line.contains("\"error\"")) {
        throw new IOException("NATS: got " + line + ", want an acknowledgement");
      }
      if (line.startsWith("{")) {
        return;
      }
      if (line.equals("PING")) {
        out.write("PONG\r\n");
      }
    }
  }
}
