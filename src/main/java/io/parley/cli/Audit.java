package io.parley.cli;

import io.parley.tlog.Policy;
import io.parley.tlog.VerificationException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** One run of {@code audit}. It prints a line for each log, and goes on after a log has failed. */
final class Audit {
  private final Policy policy;
  private final AuditState state;
  private final Terminal terminal;
  private final boolean full;
  private final boolean progress;
  private final Duration retry;

  private final Set<String> reported = new HashSet<>();
  private boolean quorumTimedOut;
  private Exit exit = Exit.OK;
  private int verified;
  private long entries;

  Audit(
      Policy policy,
      AuditState state,
      Terminal terminal,
      boolean full,
      boolean progress,
      Duration retry) {
    this.policy = policy;
    this.state = state;
    this.terminal = terminal;
    this.full = full;
    this.progress = progress;
    this.retry = retry;
  }

  Exit run(AuditTarget target) {
    Map<String, KnownLog> expected = new TreeMap<>(state.logs());
    expected
        .entrySet()
        .removeIf(log -> !target.shouldHave(log.getKey(), log.getValue().location()));
    for (LogSource source : target.logs()) {
      // Until its head is verified, a plain log goes by the name that it had last time.
      String name =
          Objects.requireNonNullElseGet(
              source.name(),
              () -> expected.keySet().stream().findFirst().orElse(source.location()));
      audit(source, name, expected.containsKey(name));
    }
    expected.forEach(
        (name, log) -> {
          if (!reported.contains(name) && !reportEarlierContradiction(name)) {
            report(
                Exit.BEHIND,
                "MISSING",
                name,
                "an earlier audit saw %s entries. The source lags, or has lost the log"
                    .formatted(log.size()));
          }
        });
    terminal.print(
        "%s of %s logs verified, %s entries checked".formatted(verified, reported.size(), entries)
            + (target.unsigned() == 0
                ? ""
                : "; the node reported %s entries that were not signed yet"
                    .formatted(target.unsigned())));
    return exit;
  }

  private void audit(LogSource source, String presumedName, boolean expected) {
    String name = presumedName;
    if (reportEarlierContradiction(name)) {
      return;
    }
    try {
      Optional<SignedHead> head = latestHead(source);
      if (head.isPresent()) {
        name = head.get().name();
        if (!reportEarlierContradiction(name)) {
          check(source, head.get());
        }
      } else if (!expected) {
        report(
            Exit.UNAVAILABLE, "UNAVAILABLE", name, "found no signed log at " + source.location());
      }
    } catch (VerificationException e) {
      report(Exit.FAILED, "FAILED", name, e.getMessage());
    } catch (CommandException e) {
      if (e.exit != Exit.UNAVAILABLE) {
        throw e;
      }
      report(e.exit, "UNAVAILABLE", name, e.getMessage());
    }
  }

  /** Returns a head that a trusted key has signed: one with its quorum, if that comes in time. */
  private Optional<SignedHead> latestHead(LogSource source) {
    // A witness that is down is down for every log.
    Backoff backoff = new Backoff(quorumTimedOut ? retry.dividedBy(10) : retry);
    while (true) {
      Optional<SignedHead> found = source.head();
      if (found.isEmpty()) {
        return found;
      }
      SignedHead head = found.get();
      if (source.name() != null && !head.name().equals(source.name())) {
        throw new VerificationException("got the head of another log, " + head.name());
      }
      boolean witnessed = satisfiesPolicy(head);
      if (!witnessed) {
        policy.withoutQuorum().verify(head.note());
      }
      // Even without its quorum it binds the log. Witnesses do not cosign the head of a fork.
      state.update(head.name(), log -> log.seen(head, source.location()));
      if (witnessed) {
        return found;
      }
      if (!backoff.pause(Duration.ZERO)) {
        quorumTimedOut = true;
        return found;
      }
    }
  }

  private boolean satisfiesPolicy(SignedHead head) {
    try {
      policy.verify(head.note());
      return true;
    } catch (VerificationException e) {
      return false;
    }
  }

  private void check(LogSource source, SignedHead head) {
    String name = head.name();
    KnownLog known = Objects.requireNonNull(state.logs().get(name));
    CheckedTree tree = new CheckedTree(source, head.tree());
    for (SignedHead old : known.heads()) {
      if (old.size() <= head.size() && !tree.rootAt(old.size()).equals(old.tree().root())) {
        report(
            Exit.FAILED,
            "CONTRADICTION",
            name,
            "the head of size %s does not extend the earlier one of size %s. Both are in %s"
                .formatted(head.size(), old.size(), state.keepEvidence(old, head)));
        return;
      }
    }
    state.update(name, log -> log.grownTo(head));
    Policy.Verified signed = policy.verify(head.note());
    long from = full ? 0 : Math.min(known.audited(), head.size());
    try (ProgressBar bar = new ProgressBar(terminal.err(), progress, name, head.size() - from)) {
      EntryWalk.check(source, head.tree(), tree, from, bar);
    } catch (VerificationException e) {
      // The next audit must not skip what this one found damaged.
      state.update(name, log -> log.auditedTo(from));
      throw e;
    }
    entries += head.size() - from;
    if (head.size() < known.size()) {
      report(
          Exit.BEHIND,
          "BEHIND",
          name,
          "%s entries, but an earlier head had %s. The source lags, or was set back; an audit after it has caught up will compare both heads"
              .formatted(head.size(), known.size()));
      return;
    }
    state.update(name, log -> log.auditedTo(head.size()));
    String growth = known.audited() == head.size() ? "unchanged" : "grew from " + known.audited();
    verified++;
    report(
        Exit.OK,
        "ok",
        name,
        "%s entries, %s, witnesses: %s"
            .formatted(
                head.size(),
                known.audited() == 0 ? "read from the start" : growth,
                signed.witnesses().size()));
  }

  private boolean reportEarlierContradiction(String name) {
    String evidence = state.logs().getOrDefault(name, KnownLog.NEW).evidence();
    if (evidence != null) {
      report(
          Exit.FAILED,
          "CONTRADICTION",
          name,
          "found earlier; see %s. Once it is explained, use --forget %s".formatted(evidence, name));
    }
    return evidence != null;
  }

  private void report(Exit result, String word, String name, String detail) {
    exit = exit.worst(result);
    reported.add(name);
    terminal.print(word + " " + name + ": " + detail);
  }
}
