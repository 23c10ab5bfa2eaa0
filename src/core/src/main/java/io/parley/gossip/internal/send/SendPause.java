package io.parley.gossip.internal.send;

import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A pause before restamping, in which the node sends no cells and asks every peer for its digest.
 * Cells may get new timestamps only if no peer has them. Messages stay in order, so a peer's answer
 * covers everything that was sent to it before. Cells that are missing in the answer have never
 * arrived, and never will.
 */
public final class SendPause {
  /** How long peers may take to answer. */
  public static final long ANSWER_MICROS = 10_000_000;

  /** The peers that have yet to answer. */
  private final Set<String> unanswered = new TreeSet<>();

  private final Set<String> answered = new TreeSet<>();
  private long exchange;
  private long latest;

  /** The elapsed time at which the pause ends by itself, in microseconds. */
  private long end;

  private @Nullable Consumer<Set<String>> outcome;

  /** Whether sending is paused. */
  public boolean on() {
    return outcome != null;
  }

  /**
   * Begins the pause.
   *
   * @param newLatest cells with a later timestamp will be restamped
   * @param newOutcome called once with the peers that did not answer in time; empty if all did
   */
  void begin(
      Set<String> peers,
      long newExchange,
      long newLatest,
      long elapsed,
      Consumer<Set<String>> newOutcome) {
    unanswered.addAll(peers);
    exchange = newExchange;
    latest = newLatest;
    end = elapsed + ANSWER_MICROS;
    outcome = newOutcome;
    reportIfAllAnswered();
  }

  /** The greatest timestamp that is kept. Cells with a later one will be restamped. */
  long latest() {
    return latest;
  }

  /** Whether this peer has answered since the pause began. */
  public boolean hasAnswered(String peer) {
    return answered.contains(peer);
  }

  public void answered(String peer, long toExchange) {
    if (on() && toExchange == exchange && unanswered.remove(peer)) {
      answered.add(peer);
      reportIfAllAnswered();
    }
  }

  private void reportIfAllAnswered() {
    if (outcome != null && unanswered.isEmpty()) {
      outcome.accept(Set.of());
    }
  }

  /**
   * Ends the pause if it has timed out. If all peers had answered, the outcome was reported then.
   */
  public void expire(long elapsed) {
    Consumer<Set<String>> listener = outcome;
    if (listener != null && elapsed > end) {
      Set<String> silent = Set.copyOf(unanswered);
      end();
      if (!silent.isEmpty()) {
        listener.accept(silent);
      }
    }
  }

  public void end() {
    unanswered.clear();
    answered.clear();
    outcome = null;
  }
}
