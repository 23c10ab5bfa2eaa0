package io.parley.sink.webhook;

import io.parley.crdt.VersionVector;
import io.parley.sink.EntryFormat;
import io.parley.sink.Message;
import io.parley.sink.SinkDefinition;
import io.parley.sink.Target;
import io.parley.sink.TargetException;
import io.parley.view.EventTime;
import java.io.ByteArrayOutputStream;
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
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Delivers at least once: the cursor is the group's, which follows the responses. */
public final class WebhookTarget implements Target {
  /** These are about a request's content. Any other failure would hit every entry alike. */
  private static final Set<Integer> REFUSALS = Set.of(400, 409, 413, 422);

  private static final Duration MAX_RETRY_AFTER = Duration.ofDays(1);
  private static final int SHOWN_CHARS = 150;

  private final SinkDefinition.Webhook webhook;
  private final Path folder;
  private final EntryFormat format;
  private final Poster poster;
  private final LongSupplier time;
  private @Nullable Secrets secrets;

  /**
   * @param folder has the secret files
   * @param time in microseconds since the epoch
   */
  public WebhookTarget(
      SinkDefinition.Webhook webhook,
      Path folder,
      EntryFormat format,
      Poster poster,
      LongSupplier time) {
    this.webhook = webhook;
    this.folder = folder;
    this.format = format;
    this.poster = poster;
    this.time = time;
  }

  @Override
  public int batch() {
    return webhook.batch();
  }

  @Override
  public VersionVector open(long epoch, VersionVector acknowledged, Past past) {
    // Each page reads the files again, so a rotation needs no restart.
    secrets = null;
    return acknowledged;
  }

  @Override
  public void send(List<Message> messages, VersionVector cursor, Past past) throws TargetException {
    if (messages.isEmpty()) {
      return;
    }
    Poster.Response response = post(messages);
    if (REFUSALS.contains(response.status())) {
      throw new TargetException(TargetException.Kind.REFUSED, withBody(response));
    }
    if (response.status() / 100 != 2) {
      throw new TargetException(
          TargetException.Kind.OUTAGE, describe(response), retryAfter(response), null);
    }
  }

  @Override
  public String test(Message sample) throws TargetException {
    Poster.Response response = post(List.of(sample));
    if (response.status() / 100 != 2) {
      throw TargetException.outage(withBody(response), null);
    }
    return describe(response);
  }

  private Poster.Response post(List<Message> messages) throws TargetException {
    boolean array = webhook.batch() > 1;
    List<String> ids = new ArrayList<>();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (Message message : messages) {
      if (array) {
        out.write(ids.isEmpty() ? '[' : ',');
      }
      String id = "msg_" + message.id();
      ids.add(id);
      out.writeBytes(format.write(message, id, webhook.format()));
    }
    if (array) {
      out.write(']');
    }
    byte[] body = out.toByteArray();
    String id = array ? "batch_" + Message.idOfAll(ids) : ids.get(0);
    Map<String, String> headers =
        secrets().headers(id, TimeUnit.MICROSECONDS.toSeconds(time.getAsLong()), body);
    headers.put("Content-Type", mediaType(array));
    try {
      return poster.post(webhook.url(), headers, body, webhook.timeout());
    } catch (IOException e) {
      String cause = e instanceof UnknownHostException ? "the host is unknown" : e.getMessage();
      throw TargetException.outage(
          "The request to %s has failed: %s"
              .formatted(webhook.origin(), cause == null ? e : secrets().hide(cause)),
          e);
    }
  }

  private String mediaType(boolean array) {
    if (webhook.format() == SinkDefinition.Format.JSON) {
      return "application/json";
    }
    return array ? "application/cloudevents-batch+json" : "application/cloudevents+json";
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

  private static String describe(Poster.Response response) {
    String text = "The receiver responded with status " + response.status();
    return response.status() / 100 == 3 ? text + ", and redirects are not followed" : text;
  }

  private String withBody(Poster.Response response) throws TargetException {
    String body = secrets().hide(response.body()).strip().replaceAll("[\\s\\p{Cc}]+", " ");
    int length = Math.min(SHOWN_CHARS, body.codePointCount(0, body.length()));
    return describe(response)
        + (body.isEmpty() ? "" : ": " + body.substring(0, body.offsetByCodePoints(0, length)));
  }

  private Duration retryAfter(Poster.Response response) {
    String text = Objects.toString(response.retryAfter(), "").strip();
    Duration asked;
    if (text.matches("[0-9]+")) {
      asked = text.length() > 9 ? MAX_RETRY_AFTER : Duration.ofSeconds(Long.parseLong(text));
    } else {
      // A date is on the receiver's clock.
      Instant now = date(response.date()).orElseGet(() -> EventTime.instant(time.getAsLong()));
      asked = Duration.between(now, date(text).orElse(now));
    }
    return asked.isNegative() ? Duration.ZERO : Collections.min(List.of(asked, MAX_RETRY_AFTER));
  }

  private static Optional<Instant> date(@Nullable String text) {
    try {
      return Optional.ofNullable(text)
          .map(one -> DateTimeFormatter.RFC_1123_DATE_TIME.parse(one, Instant::from));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }
}
