package io.parley.run.dist;

import io.parley.run.RunFailure;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The arguments of {@code parley-server}. Errors repeat no value, because it may be a secret. */
record Options(Optional<Path> data, Optional<Link> link, Map<String, String> settings) {
  static final String USAGE =
      """
      Usage: parley-server [--data FOLDER] [--link URL --token-file FILE] [-Dparley.NAME=VALUE]...
      Runs a Parley node on 127.0.0.1 until it gets Ctrl-C or SIGTERM.

        --data FOLDER        The data, keys and settings (default: PARLEY_DATA, or ~/parley-data).
        --link URL           Link to this headquarters, such as https://hq.example.org/parley.
        --token-file FILE    The site's token. The data folder keeps the URL and the token.
        -Dparley.NAME=VALUE  A setting for this start, such as -Dparley.run.http.port=8081.
                             To keep it, put it in parley.properties in the data folder.
        -h, --help           Show this text.
        -V, --version        Show the version.
      """;

  record Link(URI url, Path tokenFile) {}

  static Options parse(List<String> arguments) throws RunFailure {
    Map<String, String> options = new HashMap<>();
    Map<String, String> settings = new HashMap<>();
    for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
      String[] parts = rest.next().split("=", 2);
      String name = parts[0];
      if (name.startsWith("-D")) {
        settings.put(name.substring(2), parts.length == 2 ? parts[1] : "true");
      } else if (List.of("--data", "--link", "--token-file").contains(name)) {
        String value = parts.length == 2 ? parts[1] : rest.hasNext() ? rest.next() : "";
        if (value.isEmpty() || value.startsWith("-") || options.put(name, value) != null) {
          throw new RunFailure(name + " needs exactly one value");
        }
      } else {
        String fault = name.startsWith("-") ? "unknown option " + name : "unexpected argument";
        throw new RunFailure(fault + "; see parley-server --help");
      }
    }
    return new Options(
        Optional.ofNullable(options.get("--data")).map(Path::of), link(options), settings);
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
