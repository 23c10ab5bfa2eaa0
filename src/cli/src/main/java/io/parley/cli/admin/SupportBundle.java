package io.parley.cli.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.parley.cli.remote.Api;
import io.parley.cli.remote.ApiException;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.Json;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * A zip file that describes a node, without secrets, keys or payloads. An error may quote any of
 * those, so a text is left out unless it is known to be safe. A warning keeps Parley's own words,
 * and any other message only fixed terms.
 */
record SupportBundle(Api api) {
  private static final List<String> ROUTES =
      List.of(
          "status cluster peers?limit=1000 events?limit=1000 gossip stats history retention views sinks sites link backups metrics"
              .split(" "));

  /** Their values are Parley's own words, or names that an administrator has chosen. */
  private static final Pattern SAFE_MEMBERS =
      Pattern.compile(
          "node|origin|release|platform|features|state|stateDigest|kind|severity|type|name|site|streams?|group|forked|splitFrom|unconfirmed|bytes|warningCodes?|parley\\..*");

  private static final Pattern WARNINGS = Pattern.compile("warnings?|problems?");

  private static final Pattern TIME =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z|PT[-\\d.HMS]+");

  /** The only words that are kept of a text that is neither safe nor a warning. */
  private static final Pattern TERMS =
      Pattern.compile(
          "(?i)\\b(archive|backup|certificate|clock|damage|database|disk|drain(ing)?|erasure|fork|gossip"
              + "|hazelcast|link|memory|protocol|replica|restored?|retention|sink|statement|table|view"
              + "|alone|cannot|closed|connect(ion)?|denied|expire[ds]|failed|full|limit|login|missing|no|not"
              + "|overdue|quota|refused|revoked|start(ing)?|timed out|timeout|TLS|upgrade"
              + "|(HTTP|status|responded( with)?) [345]\\d\\d)\\b");

  /** Returns the parts that the node did not give. The file says why. */
  List<String> write(Path file) throws IOException {
    Fields missing = Fields.of();
    OwnWords words = OwnWords.load();
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      for (String route : ROUTES) {
        String name = route.replaceFirst("\\?.*", "");
        HttpRequest.Builder request = api.request("/" + route);
        try {
          if (name.equals("metrics")) {
            add(
                zip,
                "metrics.txt",
                api.text(request).replaceAll("(?m)^(?!parley_|jvm_|process_|system_).*\n?", ""));
          } else {
            add(
                zip,
                name + ".json",
                Json.write(redacted("", api.send(request).body().json(), words)));
          }
        } catch (ApiException e) {
          // Without a connection or a login, no other part would come either.
          if (name.equals("status") && (e.status == 0 || e.status == 401)) {
            throw e;
          }
          // Only a site has a link.
          if (name.equals("link") && e.status == 404) {
            continue;
          }
          missing.json().add(name, redacted("", e.problem.with("status", e.status).json(), words));
        }
      }
      String release = SupportBundle.class.getPackage().getImplementationVersion();
      Fields about = Fields.of("time", Instant.now().toString(), "missing", missing.json());
      add(zip, "bundle.json", Json.write(about.with("command", release).json()));
    }
    return List.copyOf(missing.json().keySet());
  }

  private static void add(ZipOutputStream zip, String name, String text) throws IOException {
    zip.putNextEntry(new ZipEntry(name));
    zip.write(text.getBytes(UTF_8));
  }

  /**
   * Removes what may be private from a value. Objects and arrays are changed in place.
   *
   * @param member the name under which the value is stored, which decides whether its text is safe
   */
  private static JsonElement redacted(String member, JsonElement value, OwnWords words) {
    if (value instanceof JsonObject object) {
      // Even the numbers and the member names of a definition may be prices or customers.
      object.remove("definition");
      object.entrySet().forEach(one -> one.setValue(redacted(one.getKey(), one.getValue(), words)));
    } else if (value instanceof JsonArray array) {
      array.asList().replaceAll(one -> redacted(member, one, words));
    } else if (value instanceof JsonPrimitive text
        && text.isString()
        && !SAFE_MEMBERS.matcher(member).matches()
        && !TIME.matcher(text.getAsString()).matches()) {
      if (WARNINGS.matcher(member).matches()) {
        return new JsonPrimitive(words.redact(text.getAsString()));
      }
      Stream<String> terms = TERMS.matcher(text.getAsString()).results().map(MatchResult::group);
      return new JsonPrimitive("[redacted]" + terms.map(" "::concat).collect(Collectors.joining()));
    }
    return value;
  }
}
