package io.parley.gossip;

import io.parley.gossip.FailoverLine.Op;
import io.parley.replica.internal.lane.Attempt;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Sends one request after another, and fails over as the manual tells clients to. It has no wall
 * clock.
 */
final class FailoverClient {

  /** An attempt on its way to a node. */
  record Request(FailoverClient client, Attempt attempt, List<List<FailoverLine>> items) {}

  /**
   * @param items null if the deadline was missed
   * @param time the node's
   */
  record Response(Request request, @Nullable List<FailoverItem> items, long time) {}

  private static final long SLACK = 2_000_000;

  private final FailoverWorld world;
  private final Random random;
  private final String id;

  /** The lines of each request, in the order in which the calls began and ended. */
  final List<List<FailoverLine>> history = new ArrayList<>();

  private FailoverNode node;
  private int lane;
  private long number;
  private @Nullable Request open;

  /** The nodes' time minus the elapsed time. */
  private long offset;

  private long floor;

  FailoverClient(FailoverWorld world, String id) {
    this.world = world;
    this.random = world.random;
    this.id = id;
    this.node = world.anyNode();
  }

  boolean isIdle() {
    return open == null;
  }

  void begin() {
    if (world.isCalm()) {
      return;
    }
    List<List<FailoverLine>> items = new ArrayList<>();
    for (int i = random.nextInt(3); i >= 0; i--) {
      List<FailoverLine> lines = new ArrayList<>();
      for (int k = random.nextInt(4) == 0 ? 1 + random.nextInt(2) : 0; k >= 0; k--) {
        lines.add(line());
      }
      items.add(lines);
    }
    history.add(items.stream().flatMap(List::stream).toList());
    number++;
    send(items, List.of());
  }

  private FailoverLine line() {
    Op op = world.ops.get(random.nextInt(world.ops.size()));
    long value = world.model.uniqueValue(random);
    FailoverLine line =
        new FailoverLine(
            op,
            random.nextInt(world.names),
            op == Op.ADD && random.nextInt(4) == 0 ? -value : value,
            random.nextInt(12) == 0,
            random.nextInt(8) == 0);
    world.model.lines.add(line);
    return line;
  }

  private void send(List<List<FailoverLine>> items, List<Attempt.Earlier> earlier) {
    long deadline = Math.max(offset + world.now(), floor) + SLACK;
    send(new Request(this, new Attempt(id + "-" + lane, number, floor, deadline, earlier), items));
  }

  /** Takes a node's refusal to stamp so far ahead of its clock. */
  void repeatLater(Request request) {
    if (isOpen(request)) {
      Request again = new Request(this, request.attempt(), request.items());
      open = again;
      world.after(SLACK, () -> send(again));
    }
  }

  private void send(Request request) {
    open = request;
    FailoverNode target = node;
    int process = target.process();
    world.transmit(() -> target.arrived(request, process));
    world.after(300_000 + random.nextInt(900_000), () -> timedOut(request));
  }

  @SuppressWarnings("ReferenceEquality") // A request that is sent again may be equal.
  private boolean isOpen(Request request) {
    return open == request;
  }

  private void timedOut(Request request) {
    if (!isOpen(request)) {
      return;
    }
    Attempt attempt = request.attempt();
    floor = Math.max(floor, attempt.deadline());
    List<Attempt.Earlier> earlier = new ArrayList<>(attempt.earlier());
    earlier.add(new Attempt.Earlier(node.id, attempt.deadline()));
    node = world.anyNode();
    if (earlier.size() == Attempt.MAX || random.nextInt(10) == 0) {
      world.count("given up");
      end(true);
    } else {
      send(request.items(), earlier);
    }
  }

  void arrived(Response response) {
    Request request = response.request();
    if (!isOpen(request)) {
      return;
    }
    Attempt attempt = request.attempt();
    offset = response.time() - world.now();
    if (response.items() == null) {
      world.count("deadline missed");
      floor = Math.min(floor, response.time());
      number += attempt.isFailover() ? 0 : 1;
      send(request.items(), attempt.earlier());
      return;
    }
    floor = Math.max(floor, response.time());
    response.items().forEach(item -> world.model.responded(item, attempt));
    end(attempt.isFailover());
  }

  private void end(boolean retiresLane) {
    open = null;
    if (retiresLane) {
      lane++;
      number = 0;
    }
    world.after(random.nextInt(400_000), this::begin);
  }
}
