package io.parley.cli.signer;

import io.parley.cli.support.CommandException;
import io.parley.tlog.Policy;
import picocli.CommandLine.Option;

/** The option {@code --require-sites} of the commands that check statements. */
public final class SiteOptions {
  @Option(
      names = "--require-sites",
      description =
          "Fail unless a site's signature is proved for every entry that a statement bills or credits.")
  public boolean required;

  public SiteProofs proofs(Policy policy) {
    if (required && policy.sites().isEmpty()) {
      throw CommandException.usage(
          "--require-sites needs a policy with the keys of sites; fetch one with parley policy --sites");
    }
    return new SiteProofs(policy.sites(), required);
  }
}
