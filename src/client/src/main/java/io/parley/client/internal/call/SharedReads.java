package io.parley.client.internal.call;

import io.parley.client.internal.http.Attempt;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.ItemJson;
import io.parley.client.internal.http.Versions;
import io.parley.client.internal.json.Json;
import io.parley.client.internal.operation.Item;
import io.parley.client.internal.operation.ItemType;
import io.parley.client.internal.write.Endpoint;
import io.parley.client.internal.write.LineResult;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Lets concurrent reads of counters, maxima, registers and elements share a request. Thread-safe.
 *
 * <p>A read is sent at once while few others are open. Otherwise it waits until they have ended, or
 * for {@link #LONGEST_WAIT}, and then goes with all that have gathered. It never joins a request
 * that has begun, and the request has the session's latest cursor, so a caller reads its own
 * writes.
 *
 * <p>A shared request gets one attempt, and settles only values and unknown names. Every other read
 * is repeated alone, so that each caller has its own errors, retries and timeout. A read that
 * demands more than the session goes alone from the start, because a node may wait for it in vain.
 */
final class SharedReads {
  /** Up to this many callers read in parallel, and none of them waits. */
  private static final int FEW = 4;

  /** Keeps a slow response or link from delaying the other reads by more. */
  private static final Duration LONGEST_WAIT = Duration.ofMillis(10);

  /**
   * The longest names of this many reads fit in the 64 KiB that a node takes. Elements may not, and
   * are then read alone.
   */
  private static final int MAX_NAMES = 64;

  /**
   * What to read.
   *
   * @param key the member or key of an element; otherwise empty
   */
  private record Key(ItemType type, String name, String key) {
    String path() {
      String named = ItemJson.plural(type) + "/" + Nodes.segment(name);
      return switch (type) {
        case SET -> named + "/members/" + Nodes.segment(key);
        case MAP -> named + "/entries/" + Nodes.segment(key) + "/values";
        default -> named;
      };
    }

    String json() {
      return switch (type) {
        case SET -> "{\"name\":" + Json.quoted(name) + ",\"member\":" + Json.quoted(key) + "}";
        case MAP -> "{\"name\":" + Json.quoted(name) + ",\"key\":" + Json.quoted(key) + "}";
        default -> Json.quoted(name);
      };
    }
  }

  /**
   * A read that a caller waits for.
   *
   * @param view the client or view that it was called on
   * @param end the deadline, by {@link System#nanoTime}
   * @param alone whether it has got a request of its own
   */
  private record Wanted(
      Nodes view,
      Key item,
      long end,
      AtomicBoolean alone,
      Progress progress,
      CompletableFuture<Optional<Item>> result) {
    ItemType type() {
      return item.type();
    }
  }

  private final Nodes nodes;
  private final Deque<Wanted> waiting = new ArrayDeque<>();

  /** How many reads have been sent and not ended. A shared request counts with all its reads. */
  private int openReads;

  private boolean timerSet;

  SharedReads(Nodes nodes) {
    this.nodes = nodes;
  }

  /** As {@link Backend#read}. */
  CompletableFuture<Optional<Item>> read(Nodes view, ItemType type, String name, String key) {
    long end = System.nanoTime() + view.timeout().toNanos();
    Wanted wanted =
        new Wanted(
            view,
            new Key(type, name, key),
            end,
            new AtomicBoolean(),
            new Progress(),
            new CompletableFuture<>());
    CompletableFuture<Optional<Item>> result = Pending.of(view, wanted.result(), wanted.progress());
    if (!nodes.calls().hasSeen(view.demanded())) {
      sendAlone(wanted, nodes.choice(), 0, () -> {});
      return result;
    }
    List<Wanted> due;
    synchronized (this) {
      waiting.add(wanted);
      due = take(false);
    }
    send(due);
    return result;
  }

  /**
   * Removes the reads to send now, which count as open until {@link #ended}. If they have to wait,
   * it makes sure that the timer is set.
   *
   * @param overdue whether the timer is calling, so that the reads go out in any case
   */
  private synchronized List<Wanted> take(boolean overdue) {
    timerSet &= !overdue;
    if (waiting.isEmpty()) {
      return List.of();
    }
    if (openReads < FEW || overdue || waiting.size() >= MAX_NAMES) {
      List<Wanted> due = new ArrayList<>(waiting);
      waiting.clear();
      openReads += due.size();
      return Collections.unmodifiableList(due);
    }
    if (!timerSet) {
      timerSet = true;
      var _ = nodes.calls().after(LONGEST_WAIT).thenRun(() -> send(take(true)));
    }
    return List.of();
  }

  private void ended(int reads) {
    List<Wanted> due;
    synchronized (this) {
      openReads -= reads;
      due = take(false);
    }
    send(due);
  }

  private void send(List<Wanted> due) {
    if (due.isEmpty()) {
      return;
    }
    List<Endpoint> choice = nodes.choice();
    if (due.size() == 1) {
      sendAlone(due.getFirst(), choice, 0, () -> ended(1));
      return;
    }
    // The request has the client's own time. A read that has less leaves it when its turn is over.
    long now = System.nanoTime();
    long end = now + nodes.timeout().toNanos();
    for (Wanted one : due) {
      long turn = Math.min(one.view().turn(0).toNanos(), one.end() - now);
      if (turn < nodes.turn(0).toNanos()) {
        var _ =
            nodes
                .calls()
                .ifOpenAfter(Duration.ofNanos(turn), one.result())
                .thenRun(() -> repeat(one, choice, 1));
      }
    }
    // The sort puts the reads in the order of the response, whose items are matched by position.
    List<Wanted> reads = due.stream().sorted(Comparator.comparing(Wanted::type)).toList();
    var _ =
        nodes
            .attempt(choice.get(0), "reads", body(reads), end)
            .exceptionally(failure -> new Attempt(nodes.calls(), null, failure))
            .thenAccept(
                read -> {
                  ended(reads.size());
                  settle(reads, choice, read);
                });
  }

  /**
   * Sends one read in a request of its own, with the usual retries.
   *
   * @param attempts how many of the chosen nodes were asked already
   * @param ended runs before the caller gets the result
   */
  private void sendAlone(Wanted one, List<Endpoint> choice, int attempts, Runnable ended) {
    // As a stage, a read that throws fails its own result, whichever thread is sending it.
    var _ =
        Nodes.ifKnown(
                CompletableFuture.completedFuture(one.item())
                    .thenCompose(
                        item ->
                            one.view()
                                .read(item.path(), choice, attempts, one.end(), one.progress())))
            .thenApply(response -> response.map(found -> ItemJson.of(one.type(), found)))
            .whenComplete(
                (item, failure) -> {
                  ended.run();
                  if (failure == null) {
                    one.result().complete(item);
                  } else {
                    one.result().completeExceptionally(failure);
                  }
                });
  }

  /** Builds JSON such as <code>{"counters":["a","b"],"maxima":["c"]}</code> from sorted reads. */
  private static String body(List<Wanted> reads) {
    StringBuilder body = new StringBuilder();
    ItemType type = null;
    for (Wanted one : reads) {
      if (one.type() == type) {
        body.append(',');
      } else {
        body.append(type == null ? "{\"" : "],\"")
            .append(ItemJson.plural(one.type()))
            .append("\":[");
        type = one.type();
      }
      body.append(one.item().json());
    }
    return body.append("]}").toString();
  }

  private void settle(List<Wanted> reads, List<Endpoint> choice, Attempt read) {
    HttpResponse<byte[]> response = read.answer();
    if (response != null && read.isSuccess()) {
      try {
        settle(reads, response);
      } catch (RuntimeException malformed) {
        // The reads that are left are repeated below.
      }
    }
    for (Wanted one : reads) {
      // A node that has failed or is behind is not asked again before the others.
      repeat(one, choice, read.isFinal() ? 0 : 1);
    }
  }

  /** Sends a read of a shared request again alone, unless it has ended or was repeated already. */
  private void repeat(Wanted one, List<Endpoint> choice, int attempts) {
    if (!one.result().isDone() && one.alone().compareAndSet(false, true)) {
      sendAlone(one, choice, attempts, () -> {});
    }
  }

  private void settle(List<Wanted> reads, HttpResponse<byte[]> response) {
    List<String> items = Calls.object(response).items("items");
    Versions demanded = Versions.of(response.request().headers());
    for (int i = 0; items.size() == reads.size() && i < items.size(); i++) {
      // The session may have been reset while the read waited.
      if (!demanded.covers(reads.get(i).view().demanded())) {
        continue;
      }
      LineResult item = LineResult.of(nodes.calls(), items.get(i), response);
      if (item.refusal() == null) {
        Item found = ItemJson.of(reads.get(i).type(), Json.members(item.body()));
        reads.get(i).result().complete(Optional.of(found));
      } else if (item.refusal().type().equals(Calls.UNKNOWN_NAME)) {
        reads.get(i).result().complete(Optional.empty());
      }
    }
  }
}
