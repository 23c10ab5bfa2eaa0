package io.parley.cli;

import io.parley.cli.support.Backoff;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.ProgressBar;
import io.parley.cli.support.Terminal;
import io.parley.merkle.Hash;
import io.parley.tlog.Policy;
import io.parley.tlog.VerificationException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One run of {@code parley audit}, which proves that logs have only grown since the last run. It
 * prints a line for each log, and goes on after a log has failed.
 *
 * <p>A <b>head</b> is a log's signed size and root hash. For each log, the audit:
 *
 * <ol>
 *   <li>fetches the latest head, and waits for the policy's quorum of witnesses to cosign it;
 *   <li><b>links</b> it to the heads in the {@link AuditState}, by proving that it extends them. If
 *       it does not, both heads are kept as evidence;
 *   <li>checks the new entries against the head with an {@link EntryWalk}, and in an archive also
 *       their bodies with a {@link BodyAudit}.
 * </ol>
 *
 * <p>Retention may have <b>cut</b> a log's first entries, and pruned the hashes that a link needs.
 * What no audit could check for that reason fails every run, until one is told to accept it or
 * finds it at another source.
 */
final class Audit {
  private final Policy policy;
  private final AuditState state;
  private final Terminal terminal;

  /** Whether to read all entries, and not only those that no earlier audit has checked. */
  private final boolean full;

  /** Whether the user accepts what retention has made impossible to check. */
  private final boolean partial;

  private final boolean showsProgress;
  private final Duration retry;

  /** The archive whose bodies are checked; null if only headers are. */
  private final @Nullable ArchiveSource bodiesIn;

  private final Set<String> reported = new HashSet<>();
  private boolean quorumTimedOut;
  private Exit exit = Exit.OK;
  private int verified;
  private long entries;
  private long verifiedBodies;
  private long cutEntries;
  private int partlyLinked;

  Audit(
      Policy policy,
      AuditState state,
      Terminal terminal,
      boolean full,
      boolean partial,
      boolean progress,
      Duration retry,
      @Nullable ArchiveSource bodiesIn) {
    this.policy = policy;
    this.state = state;
    this.terminal = terminal;
    this.full = full;
    this.partial = partial;
    this.showsProgress = progress;
    this.retry = retry;
    this.bodiesIn = bodiesIn;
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
                "an earlier audit saw %s. The source lags, or has lost the log"
                    .formatted(entries(log.size())));
          }
        });
    terminal.print(
        "%s of %s logs verified, %s checked".formatted(verified, reported.size(), entries(entries))
            + (bodiesIn == null ? "" : ", %s with their bodies".formatted(verifiedBodies))
            + (cutEntries == 0 ? "" : "; %s cut entries not checked".formatted(cutEntries))
            + (partlyLinked == 0
                ? ""
                : "; %s not fully linked to earlier heads"
                    .formatted(partlyLinked == 1 ? "1 log" : partlyLinked + " logs"))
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
          checkLatest(source, head.get());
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
    // Wait less after one timeout, because a witness that is down is down for every log.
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
      boolean witnessed = missingWitnesses(head).isEmpty();
      // Remember the head even without its quorum, since witnesses do not cosign that of a fork.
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

  /** Why a head lacks its quorum, if it does. A wrong signature or key throws. */
  private Optional<String> missingWitnesses(SignedHead head) {
    try {
      policy.verify(head.note());
      return Optional.empty();
    } catch (VerificationException e) {
      // This throws again if the fault is anything other than too few witnesses.
      policy.withoutQuorum().verify(head.note());
      return Optional.of(e.getMessage());
    }
  }

  /** Checks the log, and starts again with a later head if it is cut beyond this one meanwhile. */
  private void checkLatest(LogSource source, SignedHead first) {
    Backoff backoff = null;
    for (SignedHead head = first; ; ) {
      try {
        check(source, head);
        return;
      } catch (GoneException gone) {
        backoff = backoff == null ? new Backoff(retry) : backoff;
        if (!gone.isPartial() || !backoff.pause(Duration.ZERO)) {
          throw gone;
        }
        head =
            latestHead(source)
                .filter(next -> next.name().equals(first.name()))
                .orElseThrow(() -> gone);
      }
    }
  }

  /** Compares a head with the remembered ones. Returns false after a contradiction. */
  private boolean link(SignedHead head, CheckedTree tree, KnownLog known) {
    Map<SignedHead, Long> pruned = new LinkedHashMap<>();
    List<Hash> subtrees = List.of();
    // Compare with the heads from every source, because an archive and the nodes must agree too.
    for (SignedHead old :
        state.everywhere(head.name()).flatMap(log -> log.allHeads().stream()).toList()) {
      if (old.size() > head.size()) {
        continue;
      }
      OptionalLong linked = tree.link(old);
      if (linked.isEmpty()) {
        report(
            Exit.FAILED,
            "CONTRADICTION",
            head.name(),
            "the head of size %s does not extend the earlier one of size %s. Both are in %s"
                .formatted(head.size(), old.size(), state.keepEvidence(old, head)));
        return false;
      }
      // If only a part of the old head is proved, the hashes for the rest have been pruned.
      if (linked.getAsLong() < old.size()) {
        pruned.put(old, linked.getAsLong());
      } else if (old.size() == head.size()) {
        subtrees = old.subtrees();
      }
    }
    SignedHead kept = head.with(subtrees.isEmpty() ? tree.subtrees() : subtrees);
    // Report pruned links before the state changes, so that no later failure can hide them. Only
    // those to this source's own earlier heads are reported.
    pruned.forEach(
        (old, linked) -> {
          if (known.heads().contains(old)) {
            reportUnlinked(old, linked);
          }
        });
    state.update(head.name(), log -> log.grownTo(kept, pruned.keySet(), partial));
    return true;
  }

  private void reportUnlinked(SignedHead old, long linked) {
    report(
        partial ? Exit.OK : Exit.UNCHECKED,
        "UNLINKED",
        old.name(),
        "%s of the %s entries of an earlier head are proved unchanged. Entries %s to %s may have been rewritten: the source has pruned the hashes that would tell. Another node may still have them"
            .formatted(linked, old.size(), linked, old.size() - 1));
  }

  private KnownLog known(String name) {
    return Objects.requireNonNull(state.logs().get(name));
  }

  private void check(LogSource source, SignedHead head) {
    String name = head.name();
    KnownLog known = known(name);
    CheckedTree tree = new CheckedTree(source, head.tree());
    if (!link(head, tree, known)) {
      return;
    }
    Policy.Verified signed = policy.withoutQuorum().verify(head.note());
    BodyAudit bodies = bodiesIn == null ? null : new BodyAudit(bodiesIn, retry);
    // An audit of bodies reads everything, because bodies arrive and change long after their
    // headers.
    long from = full || bodies != null ? 0 : Math.min(known.audited(), head.size());
    EntryWalk walk =
        new EntryWalk(
            source, head.tree(), tree, from, bodies == null ? leaves -> () -> {} : bodies);
    try (ProgressBar bar =
        new ProgressBar(terminal.err(), showsProgress, name, head.size() - from)) {
      walk.check(bar);
      if (bodies != null) {
        bodies.checkCut(name, walk.firstKept());
      }
    } catch (VerificationException e) {
      // The next audit must not skip what this one found damaged.
      state.update(name, log -> log.auditedTo(from));
      throw e;
    }
    // A smaller head is still among the heads only if its link is pruned, and that is not accepted.
    List<SignedHead> unaccepted =
        known(name).heads().stream().filter(old -> old.size() < head.size()).toList();
    List<Long> unlinked =
        Stream.concat(known(name).unlinked().stream(), unaccepted.stream())
            .map(SignedHead::size)
            .toList();
    boolean lacksEntries = !partial && walk.firstKept() > known.audited();
    entries += walk.checked();
    verifiedBodies += bodies == null ? 0 : bodies.verified();
    cutEntries += walk.skipped();
    partlyLinked += unlinked.isEmpty() ? 0 : 1;
    String gaps =
        (walk.skipped() == 0
                ? ""
                : "; entries %s are cut and were not checked".formatted(walk.skippedRanges()))
            + (unlinked.isEmpty()
                ? ""
                : "; not fully linked to the earlier heads of size " + unlinked)
            + (bodies == null ? "" : "; " + bodies.summary());
    if (head.size() < known.size()) {
      report(
          Exit.BEHIND,
          "BEHIND",
          name,
          "%s, but an earlier head had %s. The source lags, or was set back; an audit after it has caught up will compare both heads"
                  .formatted(entries(head.size()), known.size())
              + gaps);
      return;
    }
    Optional<String> missing = missingWitnesses(head);
    if (missing.isEmpty() && !lacksEntries) {
      state.update(name, log -> log.auditedTo(head.size()));
    }
    if (bodies != null && !bodies.holes().isEmpty()) {
      report(Exit.UNAVAILABLE, "INCOMPLETE", name, bodies.holes() + gaps);
      return;
    }
    if (missing.isPresent()) {
      report(
          Exit.NOT_READY,
          "UNWITNESSED",
          name,
          "%s fit the signed head, but it has %s. Audit again, or with a longer --retry. If this lasts, a witness is down or refuses the head"
                  .formatted(entries(head.size()), missing.get())
              + gaps);
      return;
    }
    if (lacksEntries || !unaccepted.isEmpty()) {
      report(
          Exit.UNCHECKED,
          "UNCHECKED",
          name,
          "%s, and nothing contradicts them%s. Audit another node or the archive, or accept this with --partial"
              .formatted(entries(head.size()), gaps));
      return;
    }
    String growth;
    if (known.audited() == 0) {
      growth = walk.skipped() == 0 ? "read from the start" : "read from the cut";
    } else if (known.audited() == head.size()) {
      growth = "unchanged";
    } else {
      growth =
          (unlinked.stream().anyMatch(size -> size >= known.audited()) ? "had " : "grew from ")
              + known.audited();
    }
    verified++;
    report(
        Exit.OK,
        "ok",
        name,
        "%s, %s, witnesses: %s%s"
            .formatted(entries(head.size()), growth, signed.witnesses().size(), gaps));
  }

  private boolean reportEarlierContradiction(String name) {
    String evidence =
        state
            .everywhere(name)
            .flatMap(log -> Stream.ofNullable(log.evidence()))
            .findFirst()
            .orElse(null);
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

  private static String entries(long count) {
    return count == 1 ? "1 entry" : count + " entries";
  }
}
