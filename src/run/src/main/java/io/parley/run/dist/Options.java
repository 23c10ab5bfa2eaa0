package io.parley.run.dist;

import io.parley.run.RunFailure;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The arguments of {@code parley-server}. Errors repeat no value, because it may be a secret. */
record Options(
    Command command,
    Map<String, String> values,
    Optional<Link> link,
    Map<String, String> settings) {
  static final String USAGE =
      """
      Usage: parley-server [OPTION]...               Run a node until Ctrl-C or SIGTERM.
             sudo parley-server install [OPTION]...  Make it a systemd service, or upgrade that.
             parley-server invite NAME --address HOST[:PORT]  Write NAME.join for a new machine.
             parley-server restore FOLDER [OPTION]...         Fill the data folder from a backup.

        --data FOLDER           The data, keys and settings (default: PARLEY_DATA, or ~/parley-data).
                                The first install has no default folder.
        -Dparley.NAME=VALUE     A setting for this start, such as -Dparley.run.http.port=8081.
                                install saves it in parley.properties, or removes it if empty.
        -h, --help              Show this text.
        -V, --version           Show the version.

      The data folder keeps these options:
        --address HOST[:PORT]   Serve other machines over HTTPS (default port: 8443).
        --certificate FILE      The PEM certificate and its chain. Without it, one is made.
        --key FILE              Its PEM key. Both files are read again when they change.
        --backup FOLDER         Keep a continuous backup there.
        --passphrase-file FILE  The backup's passphrase. To go without, give
                                -Dparley.backup.unencrypted=true.
        --link URL              Link to this headquarters, such as https://hq.example.org/parley.
        --token-file FILE       The site's token.
        --cacert FILE           The private CA of headquarters.
        --join FILE             Join the cluster that wrote this invitation.

      restore also takes --passphrase-file, and these:
        --list                  Only list the times that can be restored.
        --check                 Only verify the files that a restore would read.
        --until TIME            Go back to a local time such as 2027-03-01T14:30, or a day's end.
        --no-reapply            Undo the erasures and revocations after that time too.
        --partial               Restore what is possible, even if something is missing or damaged.
        --replace               Move the data folder's database, keys and settings aside.
        --copy                  Make a test system, which cannot pass for the original.
        --node ID               Choose one of several backups in the folder.
      """;

  record Link(URI url, Path tokenFile) {}

  /** The arguments of {@code restore}. */
  record Restoring(
      Path folder,
      Optional<String> until,
      boolean list,
      boolean check,
      boolean partial,
      boolean reapply,
      boolean copy,
      boolean replace,
      Optional<String> node,
      Optional<Path> passphraseFile) {}

  /** The options that the data folder keeps. */
  private static final String SAVED =
      "--link --token-file --cacert --backup --passphrase-file --address --certificate --key --join";

  private static final List<String> FLAGS =
      List.of("--list", "--check", "--partial", "--no-reapply", "--copy", "--replace");

  /** A subcommand, with the name of its operand, if it has one, and its options. */
  enum Command {
    START("", SAVED),
    INSTALL("", SAVED),
    INVITE("NAME", "--address"),
    RESTORE("FOLDER", "--until --node --passphrase-file " + String.join(" ", FLAGS));

    private final String operand;
    private final String options;

    Command(String operand, String options) {
      this.operand = operand;
      this.options = options;
    }

    private String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    private boolean takes(String name) {
      return name.equals("--data") || List.of(options.split(" ")).contains(name);
    }
  }

  static Options parse(List<String> arguments) throws RunFailure {
    Map<String, String> values = new HashMap<>();
    Map<String, String> settings = new HashMap<>();
    Deque<String> words = new ArrayDeque<>();
    for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
      String argument = rest.next();
      String[] parts = argument.split("=", 2);
      String name = parts[0];
      if (!name.startsWith("-")) {
        words.add(argument);
      } else if (name.startsWith("-D")) {
        settings.put(name.substring(2), parts.length == 2 ? parts[1] : "true");
      } else if (Stream.of(Command.values()).noneMatch(command -> command.takes(name))) {
        throw misuse("unknown option " + name + (name.equals("--strict") ? "; leave it out" : ""));
      } else if (FLAGS.contains(name)) {
        if (parts.length == 2) {
          throw misuse(name + " takes no value");
        }
        values.put(name, "");
      } else {
        String value = parts.length == 2 ? parts[1] : rest.hasNext() ? rest.next() : "";
        if (value.isEmpty() || value.startsWith("-") || values.put(name, value) != null) {
          throw new RunFailure(name + " needs exactly one value");
        }
      }
    }
    String word = Objects.requireNonNullElse(words.poll(), "start");
    Command command =
        Stream.of(Command.values())
            .filter(known -> known.word().equals(word))
            .findAny()
            .orElseThrow(() -> misuse("unexpected argument"));
    for (String name : values.keySet()) {
      if (!command.takes(name)) {
        throw misuse(word + " does not take " + name);
      }
    }
    if (words.size() != (command.operand.isEmpty() ? 0 : 1)) {
      throw misuse(words.isEmpty() ? word + " needs a " + command.operand : "unexpected argument");
    }
    words.forEach(operand -> values.put(command.operand, operand));
    return new Options(command, values, link(values), settings);
  }

  private static RunFailure misuse(String fault) {
    return new RunFailure(fault + "; see parley-server --help");
  }

  Optional<String> value(String name) {
    return Optional.ofNullable(values.get(name));
  }

  Optional<Path> path(String name) {
    return value(name).map(value -> Path.of(value).toAbsolutePath().normalize());
  }

  Optional<Path> data() {
    return path("--data");
  }

  Restoring restoring() {
    return new Restoring(
        path("FOLDER").orElseThrow(),
        value("--until"),
        values.containsKey("--list"),
        values.containsKey("--check"),
        values.containsKey("--partial"),
        !values.containsKey("--no-reapply"),
        values.containsKey("--copy"),
        values.containsKey("--replace"),
        value("--node"),
        path("--passphrase-file"));
  }

  private static Optional<Link> link(Map<String, String> options) throws RunFailure {
    String url = options.get("--link");
    String token = options.get("--token-file");
    if (url == null && token == null) {
      return Optional.empty();
    }
    if (url == null || token == null) {
      throw new RunFailure("give --link and --token-file together");
    }
    // Once it is saved, a URL that the node refuses would stop every later start.
    if (!url.matches(
        "(https://[^/@?#]+|http://(localhost|127(\\.\\d+){3}|\\[::1])(:\\d+)?)(/[^?#]*)?")) {
      throw new RunFailure(
          "--link: want an https URL without login or query, such as"
              + " https://hq.example.org/parley; http only on loopback");
    }
    try {
      return Optional.of(new Link(new URI(url).parseServerAuthority(), Path.of(token)));
    } catch (URISyntaxException e) {
      throw new RunFailure("--link: the URL is invalid: " + e.getReason());
    }
  }
}
