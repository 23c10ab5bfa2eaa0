package io.parley.gossip.internal.join;

import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * Decides when a node that has just started may take writes: once every member has said what it
 * knows about this node, or there are no members (I7). Until then its database may be older than
 * what it once sent out. It also waits for absent peers while {@link OriginGuard} asks it to.
 */
public final class Joining {
  /**
   * A node is alone after this long without any member. The transport finishes its own joining
   * before the first round.
   */
  private static final long ALONE_MICROS = 1_000_000;

  /** After this long, one answer is enough: a frozen member must not keep a node from working. */
  private static final long TIMEOUT_MICROS = 20_000_000;

  private final BooleanSupplier held;
  private long exchange;
  private final Set<String> answered = new TreeSet<>();

  /** The elapsed time of the first round of this joining. */
  private OptionalLong began = OptionalLong.empty();

  /** Since when there has been no member; empty while there is one. */
  private OptionalLong alone = OptionalLong.empty();

  private long aloneMicros = ALONE_MICROS;
  private long elapsed;
  private boolean done;

  /**
   * @param exchange marks this start's questions, so that no answer to an earlier start counts
   * @param held whether to go on waiting, although the members have answered
   */
  public Joining(long exchange, BooleanSupplier held) {
    this.held = held;
    this.exchange = exchange;
  }

  /** Joins again, because another process may have written under this node's id. */
  public void restart(long newExchange) {
    exchange = newExchange;
    answered.clear();
    began = OptionalLong.empty();
    alone = OptionalLong.empty();
    done = false;
  }

  public void expectNoMembers() {
    aloneMicros = 0;
  }

  /** Makes the answers to the questions so far count no more when they arrive. */
  public void askAnew() {
    exchange++;
  }

  public long exchange() {
    return exchange;
  }

  public boolean done() {
    return done;
  }

  public void answered(String node, long toExchange, List<String> members) {
    if (!done && toExchange == exchange) {
      answered.add(node);
      decide(members);
    }
  }

  /**
   * Decides again whether the node has joined. {@code now} is its elapsed time, in microseconds.
   */
  public void round(List<String> members, long now) {
    if (!done) {
      elapsed = now;
      began = began.isPresent() ? began : OptionalLong.of(now);
      alone =
          !members.isEmpty()
              ? OptionalLong.empty()
              : alone.isPresent() ? alone : OptionalLong.of(now);
      decide(members);
    }
  }

  private void decide(List<String> members) {
    boolean heard =
        members.isEmpty()
            ? since(alone, aloneMicros)
            : answered.containsAll(members)
                || (since(began, TIMEOUT_MICROS) && !answered.isEmpty());
    done = heard && !held.getAsBoolean();
  }

  private boolean since(OptionalLong moment, long micros) {
    return moment.isPresent() && elapsed - moment.getAsLong() >= micros;
  }
}
