package io.parley.cli.site;

import io.parley.cli.remote.Fields;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.OutputFile;
import io.parley.cli.support.OutputOptions;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;

/** A command that gets a site's token, which the node gives only once, and prints or saves it. */
abstract class TokenCommand extends OneSite {
  static final String HELP =
      "The token is printed once, or saved with -o in a file that only you can read.";

  @Mixin OutputOptions output = new OutputOptions();

  /** Makes the request only once the token's file, if one is named, is known to be writable. */
  final void issue(Supplier<Fields> request, String outcome) {
    Optional<OutputFile> file = output.file();
    if (file.isEmpty()) {
      Fields site = requireToken(request.get());
      print(site, () -> showToken(outcome, site));
      if (terminal().out().checkError()) {
        throw lost(Exit.USAGE, "the output is closed or full");
      }
      return;
    }
    Fields site = save(file.get(), request);
    Path path = Objects.requireNonNull(output.path).toAbsolutePath();
    site.json().remove("token");
    site.json().addProperty("tokenFile", path.toString());
    print(site, () -> showFile(outcome, site, path));
  }

  private Fields save(OutputFile file, Supplier<Fields> request) {
    AtomicBoolean received = new AtomicBoolean();
    try {
      return file.save(
          part -> {
            Fields site = requireToken(request.get());
            received.set(true);
            Files.writeString(
                part,
                site.text("token") + "\n",
                StandardCharsets.UTF_8,
                StandardOpenOption.WRITE,
                StandardOpenOption.SYNC);
            return site;
          });
    } catch (CommandException e) {
      // A token that could not be saved is given up. Printing it instead could put it into a log.
      throw received.get() ? lost(e.exit, CommandException.reason(e)) : e;
    }
  }

  private Fields requireToken(Fields site) {
    if (!site.has("token")) {
      throw lost(
          Exit.REFUSED,
          "the node sent no token, because a response was lost or someone else changed the site");
    }
    return site;
  }

  private CommandException lost(Exit exit, String cause) {
    return new CommandException(
        exit,
        "%s. The site exists; for a new token, run: parley sites token %s".formatted(cause, name));
  }

  private void showToken(String outcome, Fields site) {
    terminal().print(outcome + ". Its token is shown only now:");
    terminal().print("");
    terminal().print("  " + site.text("token"));
    terminal().print("");
    showSettings(site, "Save it in a file of mode 0600 on each node of the site, and set there:");
  }

  private void showFile(String outcome, Fields site, Path file) {
    terminal().print(outcome + ". Its token is in " + file);
    showSettings(site, "Copy that file with mode 0600 to each node of the site, and set there:");
  }

  private void showSettings(Fields site, String instruction) {
    String url = site.has("url") ? site.text("url") : api().applicationUrl();
    terminal().print(instruction);
    terminal().print("");
    terminal().print("  parley.link.url=" + url);
    terminal().print("  parley.link.token-file=/path/to/that/file");
    terminal().print("");
    terminal()
        .print(
            "Or start the distribution once with these options, and --cacert for a private certificate:");
    terminal().print("");
    terminal().print("  bin/parley-server --link " + url + " --token-file /path/to/that/file");
    if (!url.startsWith("https:")) {
      note("a site on another machine needs an https URL; see parley.http.public-url");
    }
  }
}
