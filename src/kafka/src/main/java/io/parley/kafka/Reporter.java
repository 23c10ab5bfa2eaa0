package io.parley.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Shows the {@link Status} in the log, in Parley and as metrics. One thread calls {@link #report}.
 */
final class Reporter implements AutoCloseable {
  private static final Logger LOG = Logger.getLogger(Reporter.class.getName());
  private static final long LOG_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final Settings settings;
  private final Broker broker;
  private final ParleyApi parley;
  private final Optional<HttpServer> server;
  private volatile @Nullable Status last;
  private long logged = System.nanoTime() - LOG_NANOS;

  Reporter(Settings settings, Broker broker, ParleyApi parley) {
    this.settings = settings;
    this.broker = broker;
    this.parley = parley;
    this.server = settings.get("metrics").map(this::serve);
  }

  private HttpServer serve(String address) {
    try {
      URI at = URI.create("//" + (address.contains(":") ? address : "127.0.0.1:" + address));
      HttpServer http = HttpServer.create(new InetSocketAddress(at.getHost(), at.getPort()), 0);
      http.createContext(
          "/metrics",
          exchange -> {
            try (exchange) {
              Status status = last;
              exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
              exchange.sendResponseHeaders(status == null ? 503 : 200, 0);
              exchange
                  .getResponseBody()
                  .write((status == null ? "" : status.metrics()).getBytes(UTF_8));
            }
          });
      http.start();
      return http;
    } catch (IOException | IllegalArgumentException e) {
      throw settings.wrong("metrics", "a free port, or HOST:PORT (%s)".formatted(e.getMessage()));
    }
  }

  /**
   * Reports the present status, and returns it.
   *
   * @param stalled see {@link Watermark#stalled}
   */
  Status report(List<String> stalled) {
    Status before = last;
    Status status = Status.of(settings, broker);
    last = status;
    if (status.counts().deadLetters() > (before == null ? 0 : before.counts().deadLetters())) {
      LOG.warning(
          "Records that do not count: %s. The topic %s has them, with the header %s"
              .formatted(status.counts().deadLetters(), settings.deadLetters(), DeadLetter.REASON));
    }
    if (before == null || before.warnings().isEmpty()) {
      status.warnings().forEach(LOG::warning);
    }
    if (System.nanoTime() - logged >= LOG_NANOS) {
      logged = System.nanoTime();
      LOG.info(String.join(", ", status.lines(settings)));
      if (!stalled.isEmpty()) {
        LOG.warning("Held up: " + Stall.reasonFor(stalled));
      }
    }
    status.publish(settings, parley);
    if (!stalled.isEmpty()) {
      new Stall(System.currentTimeMillis(), Stall.reasonFor(stalled)).publish(parley);
    }
    return status;
  }

  @Override
  public void close() {
    server.ifPresent(http -> http.stop(0));
  }
}
