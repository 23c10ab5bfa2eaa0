package io.parley.cli.collection;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.remote.ReplicationOptions;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import java.net.http.HttpRequest;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * A command that writes or removes a set's member or a map's entry. A write replaces only the
 * values that it has seen, so a concurrent write stays beside it as a <b>rival</b>.
 */
abstract class ElementChange extends NodeCommand {
  /** The options that only a write has. */
  static final class WriteOptions {
    @Option(
        names = "--expires",
        paramLabel = "WHEN",
        description =
            "A duration such as 10m, or a time such as 2031-01-01T00:00:00Z. Default: never.")
    @Nullable String expires;

    @Option(names = "--if-absent", description = "Only if this node does not have it.")
    boolean ifAbsent;
  }

  @Mixin ReplicationOptions replication = new ReplicationOptions();

  @Option(
      names = "--if-match",
      paramLabel = "VERSION",
      description = "Only if this node has exactly this version, or * for any.")
  @Nullable String ifMatch;

  @Option(
      names = "--replaces",
      paramLabel = "VERSION",
      description =
          "Replace only the version that get has shown, and keep what was written since. Default: all that this node has.")
  @Nullable String replaces;

  /** Returns the response of a write that enough nodes have confirmed. */
  final Fields write(HttpRequest.Builder request, WriteOptions options) {
    if (options.ifAbsent && ifMatch != null) {
      throw CommandException.usage("--if-absent and --if-match exclude each other; give one");
    }
    if (options.expires != null) {
      request.header("Parley-Expires", headerValue("--expires", options.expires));
    }
    if (options.ifAbsent) {
      request.header("If-None-Match", "*");
    }
    return send(request);
  }

  /** Prints what a write has done. */
  final Exit report(Fields written, String done) {
    String end = written.has("expires") ? ", which expires at " + written.text("expires") : "";
    print(written, done + end + (written.flag("alone") ? ". It had no rival" : ""));
    return Exit.OK;
  }

  /**
   * Whether a write has met a concurrent one. The member {@code alone}, where the node gives it,
   * also tells of a rival that was removed before the response.
   */
  static boolean hadRival(Fields written) {
    return written.number("values") > 1 || (written.has("alone") && !written.flag("alone"));
  }

  final Exit remove(Kind kind, String name, String key) {
    requireDecoded("an argument", name + key);
    Fields result = send(api().request(kind.path(name, key)).DELETE());
    String label = kind.label(name, key);
    if (result.number("values") > 0) {
      terminal()
          .warn(
              label
                  + " stays, because it has a write that this removal has not seen. To remove that too, run remove again without --replaces");
    }
    boolean nothing = result.has("removed") && result.number("removed") == 0;
    print(result, (nothing ? "Nothing was removed from " : "Removed ") + label);
    return Exit.OK;
  }

  private Fields send(HttpRequest.Builder request) {
    if (ifMatch != null) {
      String bare = headerValue("--if-match", ifMatch.replace("\"", ""));
      request.header("If-Match", bare.equals("*") ? bare : '"' + bare + '"');
    }
    if (replaces != null) {
      request.header("Parley-Replaces", headerValue("--replaces", replaces));
    }
    Api.Reply reply = replication.send(api(), request);
    if (reply.body().has("droppedExpiry")) {
      terminal()
          .warn(
              "what this write replaced was to expire at %s, and the write never does; give --expires to set an expiry"
                  .formatted(reply.body().text("droppedExpiry")));
    }
    if (reply.status() == 202 && reply.body().has("stamp")) {
      terminal()
          .warn(
              "the write stays. To withdraw it, run remove with --replaces "
                  + reply.body().text("stamp"));
    }
    replication.requireConfirmed(reply);
    return reply.body();
  }

  /**
   * Refuses a value that is empty or does not fit in a header. A proxy may drop an empty header,
   * and the write would then lose its expiry or condition.
   */
  private static String headerValue(String option, String text) {
    if (!text.strip().matches("\\p{Print}+")) {
      throw CommandException.usage(option + " needs a value of printable ASCII characters");
    }
    return text.strip();
  }
}
