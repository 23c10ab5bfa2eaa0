package io.parley.cli;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.Exit;
import io.parley.cli.support.OutputFile;
import io.parley.cli.support.OutputOptions;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Fetches the trust policy that a node proposes. */
@Command(
    name = "policy",
    description = {
      "Fetches the cluster's public keys as a policy, for verify, audit and recompute.",
      "Review it once and keep it, because a proof is only as trustworthy as the policy.%n"
    })
final class PolicyCommand extends NodeCommand {
  @Mixin OutputOptions output = new OutputOptions();

  @Option(
      names = "--quorum",
      paramLabel = "N",
      description =
          "How many witnesses must cosign, or none. By default, they and the writer are a majority of the nodes.")
  @Nullable String quorum;

  @Option(
      names = "--sites",
      description = "Add the keys of all sites, to check their signatures in statements.")
  boolean sites;

  @Override
  protected Exit run() {
    Optional<OutputFile> file = output.file();
    StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
    if (quorum != null) {
      query.add("quorum=" + Api.encode(quorum));
    }
    if (sites) {
      query.add("sites=true");
    }
    String path = "/tlog/policy" + query;
    String policy = api().retrying(() -> api().text(api().request(path)));
    if (file.isPresent()) {
      file.get().save(part -> Files.writeString(part, policy, StandardOpenOption.SYNC));
      print(Fields.of("file", String.valueOf(output.path)), "Saved the policy in " + output.path);
    } else {
      print(Fields.of("policy", policy), () -> policy.lines().forEach(terminal()::text));
      terminal().requireOutput();
    }
    return Exit.OK;
  }
}
