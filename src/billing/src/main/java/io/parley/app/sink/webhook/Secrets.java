package io.parley.app.sink.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.sink.SinkDefinition;
import io.parley.identity.PrivateFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs a webhook's requests and adds its secret headers, from the content of its secret files at
 * the time of construction. For one thread.
 */
public final class Secrets {
  private static final String ALGORITHM = "HmacSHA256";
  private static final int MAX_BYTES = 8192;
  private static final int MAX_KEYS = 4;
  private static final int MIN_KEY_BYTES = 24;

  /** A shorter word, such as the scheme of an Authorization header, is no secret. */
  private static final int MIN_HIDDEN_CHARS = 7;

  /**
   * The texts that {@link #hide} masks: each whole secret, and then the longer words of the secrets
   * and of the URL, because a receiver may echo only a part.
   */
  private final List<String> hidden = new ArrayList<>();

  private final List<Mac> keys = new ArrayList<>();
  private final Map<String, String> headers = new LinkedHashMap<>();

  /** Throws an {@link IllegalArgumentException} that names a file, and never shows its content. */
  public Secrets(Path folder, SinkDefinition.Webhook webhook) {
    String secret = webhook.secret();
    List<String> lines =
        secret == null
            ? List.of()
            : readKeys(new PrivateFile("webhook.secret", folder.resolve(secret), MAX_BYTES));
    webhook
        .headers()
        .forEach(
            (name, value) ->
                headers.put(
                    name,
                    header(
                        new PrivateFile(
                            "webhook.headers." + name, folder.resolve(value), MAX_BYTES))));
    List<String> whole = new ArrayList<>(headers.values());
    lines.forEach(line -> whole.add(line.replaceFirst("^whsec_", "")));
    hidden.addAll(whole);
    whole.add(webhook.url().getRawPath());
    whole.add(Objects.toString(webhook.url().getRawQuery(), ""));
    whole.stream()
        .flatMap(text -> Arrays.stream(text.split("[ /?&=,;]", -1)))
        .filter(word -> word.length() >= MIN_HIDDEN_CHARS)
        .forEach(hidden::add);
  }

  private List<String> readKeys(PrivateFile file) {
    List<String> lines = lines(file);
    if (lines.isEmpty() || lines.size() > MAX_KEYS) {
      throw file.refused("has %d lines, want 1 to %d secrets".formatted(lines.size(), MAX_KEYS));
    }
    lines.forEach(line -> keys.add(key(file, line)));
    return lines;
  }

  /**
   * Masks the secrets in a text. A receiver may echo a header or the URL, and errors are replicated
   * and shown to readers.
   */
  String hide(String text) {
    String shown = text;
    for (String secret : hidden) {
      shown = shown.replace(secret, "***");
    }
    return shown;
  }

  private static List<String> lines(PrivateFile file) {
    if (Files.notExists(file.path())) {
      throw file.refused("does not exist, want a file on each node");
    }
    return file.lines();
  }

  private static Mac key(PrivateFile file, String line) {
    byte[] key;
    try {
      key = Base64.getDecoder().decode(line.replaceFirst("^whsec_", ""));
    } catch (IllegalArgumentException e) {
      key = new byte[0];
    }
    if (key.length < MIN_KEY_BYTES) {
      throw file.refused(
          "has a line that is no secret, want whsec_ and at least %d random bytes in Base64"
              .formatted(MIN_KEY_BYTES));
    }
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(key, ALGORITHM));
      return mac;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has " + ALGORITHM, e);
    }
  }

  private static String header(PrivateFile file) {
    List<String> lines = lines(file);
    if (lines.size() != 1 || !lines.get(0).matches("[ -~]+")) {
      throw file.refused("has no header value, want one line of printable ASCII");
    }
    return lines.get(0);
  }

  /**
   * The configured headers and those of Standard Webhooks. The request is signed with every secret
   * in the file, so that a receiver can move from an old secret to a new one without an outage.
   */
  Map<String, String> headers(String id, long seconds, byte[] body) {
    StringJoiner signatures = new StringJoiner(" ");
    for (Mac key : keys) {
      key.update((id + "." + seconds + ".").getBytes(UTF_8));
      signatures.add("v1," + Base64.getEncoder().encodeToString(key.doFinal(body)));
    }
    Map<String, String> all = new LinkedHashMap<>(headers);
    all.put("webhook-id", id);
    all.put("webhook-timestamp", Long.toString(seconds));
    if (!keys.isEmpty()) {
      all.put("webhook-signature", signatures.toString());
    }
    return all;
  }
}
