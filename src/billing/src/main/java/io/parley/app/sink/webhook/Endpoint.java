package io.parley.app.sink.webhook;

import io.parley.app.sink.EntryFormat;
import io.parley.app.sink.Message;
import io.parley.app.sink.SinkDefinition;
import io.parley.app.sink.TargetException;
import io.parley.app.view.EventTime;
import io.parley.outbound.HttpCalls.Response;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Makes a webhook's requests, and explains their responses. For one thread at a time. */
final class Endpoint {
  private static final Duration MAX_RETRY_AFTER = Duration.ofDays(1);
  private static final int SHOWN_CHARS = 150;

  /**
   * A backoff of a hundred years, which stops a sink after status 410. It needs no state of its
   * own, because resuming or changing a sink ends any backoff.
   */
  private static final Duration UNTIL_RESUMED = Duration.ofDays(36_500);

  private final SinkDefinition.Webhook webhook;
  private final Protocol protocol;
  private final Path folder;
  private final EntryFormat format;
  private final Poster poster;
  private final LongSupplier time;
  private @Nullable Secrets secrets;

  record Reply(Response response, Receipt receipt) {
    boolean is(Receipt.Verdict verdict) {
      return receipt.verdict() == verdict;
    }
  }

  Endpoint(
      SinkDefinition.Webhook webhook,
      Path folder,
      EntryFormat format,
      Poster poster,
      LongSupplier time) {
    this.webhook = webhook;
    this.protocol = Protocol.of(webhook);
    this.folder = folder;
    this.format = format;
    this.poster = poster;
    this.time = time;
  }

  /** Makes the next request read the secret files again. */
  void forgetSecrets() {
    secrets = null;
  }

  /** Throws an outage if there is no response. */
  Reply post(List<Message> messages) throws TargetException {
    List<Protocol.Item> items = new ArrayList<>();
    for (Message message : messages) {
      String id = Message.webhookId(message.id());
      items.add(new Protocol.Item(id, format.write(message, id, webhook.format())));
    }
    byte[] body = protocol.body(items);
    List<String> ids = items.stream().map(Protocol.Item::id).toList();
    String id = webhook.batch() > 1 ? "batch_" + Message.idOfAll(ids) : ids.get(0);
    Map<String, String> headers =
        secrets().headers(id, TimeUnit.MICROSECONDS.toSeconds(time.getAsLong()), body);
    headers.put("Content-Type", protocol.mediaType());
    int maxBytes = protocol.responseBytes(items.size(), body.length);
    try {
      Response response = poster.post(webhook.url(), headers, body, webhook.timeout(), maxBytes);
      return new Reply(response, protocol.read(response, items.size()));
    } catch (IOException e) {
      String cause = e instanceof UnknownHostException ? "the host is unknown" : e.getMessage();
      throw TargetException.outage(
          "The request to %s has failed: %s"
              .formatted(webhook.origin(), cause == null ? e : secrets().hide(cause)),
          e);
    }
  }

  private Secrets secrets() throws TargetException {
    if (secrets == null) {
      try {
        secrets = new Secrets(folder, webhook);
      } catch (IllegalArgumentException e) {
        throw TargetException.outage(String.valueOf(e.getMessage()), e);
      }
    }
    return secrets;
  }

  /** The outage of a reply that has failed. */
  TargetException outage(Reply reply) {
    Response response = reply.response();
    String detail = reply.receipt().detail();
    String text = describe(response) + (detail.isEmpty() ? "" : ": " + detail);
    return response.status() == 410
        ? new TargetException(
            TargetException.Kind.OUTAGE,
            text + ", so it wants no more entries. The sink has stopped until you resume it",
            UNTIL_RESUMED,
            null)
        : new TargetException(TargetException.Kind.OUTAGE, text, retryAfter(response), null);
  }

  static String describe(Response response) {
    String text = "The receiver responded with status " + response.status();
    return response.status() / 100 == 3 ? text + ", and redirects are not followed" : text;
  }

  /** As {@link #describe}, with the receiver's own words, which may quote an entry. */
  String quote(Reply reply) throws TargetException {
    String detail = reply.receipt().detail();
    String words = detail.isEmpty() ? reply.response().text() : detail;
    String body = secrets().hide(words).strip().replaceAll("[\\s\\p{Cc}]+", " ");
    int length = Math.min(SHOWN_CHARS, body.codePointCount(0, body.length()));
    return describe(reply.response())
        + (body.isEmpty() ? "" : ": " + body.substring(0, body.offsetByCodePoints(0, length)));
  }

  private Duration retryAfter(Response response) {
    String text = response.header("Retry-After").orElse("").strip();
    Duration asked;
    if (text.matches("[0-9]+")) {
      // A longer number exceeds the limit anyway, and might overflow.
      asked = text.length() > 9 ? MAX_RETRY_AFTER : Duration.ofSeconds(Long.parseLong(text));
    } else {
      // A date in Retry-After is on the receiver's clock, so it is compared with the header Date.
      Instant now =
          response
              .header("Date")
              .flatMap(Endpoint::date)
              .orElseGet(() -> EventTime.instant(time.getAsLong()));
      asked = Duration.between(now, date(text).orElse(now));
    }
    return asked.isNegative() ? Duration.ZERO : Collections.min(List.of(asked, MAX_RETRY_AFTER));
  }

  private static Optional<Instant> date(String text) {
    try {
      return Optional.of(DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }
}
