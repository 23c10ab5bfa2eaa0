package io.parley.client.internal.direct;

import io.parley.client.RefusedException;
import io.parley.client.UnavailableException;
import io.parley.client.internal.call.Backend;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Pending;
import io.parley.client.internal.call.WriteRoom;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Threads;
import io.parley.client.internal.http.Versions;
import io.parley.client.internal.operation.Item;
import io.parley.client.internal.operation.ItemPage;
import io.parley.client.internal.operation.ItemType;
import io.parley.client.internal.operation.Result;
import io.parley.client.internal.write.Write;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Passes writes and reads to a {@link DirectNode}, and gives them the timeouts and exceptions that
 * they have over HTTP.
 *
 * @param address names the node in exceptions
 * @param routes serves the reads that must wait for a cursor
 */
public record DirectBackend(DirectNode node, URI address, Backend routes) implements Backend {
  private static final int MISDIRECTED = 421;

  @Override
  public CompletableFuture<Result> write(Nodes view, Write write, WriteRoom room) {
    Optional<String> other = view.pinnedNode().filter(id -> !id.equals(node.id()));
    if (other.isPresent()) {
      return CompletableFuture.failedFuture(
          new RefusedException(
              MISDIRECTED,
              Calls.WRONG_NODE,
              "The floor is at node %s, but the client of an embedded node reaches only its own node, %s. Make this call where %1$s runs"
                  .formatted(other.get(), node.id())));
    }
    DirectNode.Prepared prepared;
    try {
      prepared = node.prepare(write.operations(), write.atomic());
    } catch (DirectRefusal e) {
      return CompletableFuture.failedFuture(e.forCaller());
    }
    DirectWrite call = new DirectWrite(this, view, prepared);
    return Pending.ofNodeThread(view, room.hold(prepared.bytes(), call::start), call::interrupt);
  }

  @Override
  public CompletableFuture<Optional<Item>> read(
      Nodes view, ItemType type, String name, String key) {
    return node.has(view.demanded())
        ? reading(view, node.read(type, name, key))
        : routes.read(view, type, name, key);
  }

  @Override
  public CompletableFuture<ItemPage> page(
      Nodes view, ItemType type, String scope, Optional<String> after) {
    // The two backends name positions differently, so the routes only do the waiting.
    return after.isPresent() || node.has(view.demanded())
        ? reading(view, node.page(type, scope, after))
        : view.read("status").thenCompose(_ -> reading(view, node.page(type, scope, after)));
  }

  private <T> CompletableFuture<T> reading(Nodes view, CompletableFuture<T> read) {
    if (read.isDone() && !read.isCompletedExceptionally()) {
      return read;
    }
    CompletableFuture<T> result = new CompletableFuture<>();
    Threads.Timer timer =
        view.calls()
            .threads()
            .schedule(
                view.timeout(),
                () ->
                    result.completeExceptionally(
                        new UnavailableException(
                            "node %s has not read from its disk in time".formatted(node.id()),
                            null)));
    var _ =
        read.whenComplete(
            (found, failure) -> {
              if (failure == null) {
                result.complete(found);
              } else if (Calls.cause(failure) instanceof DirectRefusal refusal) {
                result.completeExceptionally(refusal.forCaller());
              } else {
                result.completeExceptionally(failure);
              }
            });
    var _ =
        result.whenComplete(
            (_, _) -> {
              timer.cancel();
              read.cancel(false);
            });
    return Pending.ofNodeThread(
        view, result, interrupt -> result.completeExceptionally(nothingChanged(interrupt)));
  }

  static UnavailableException nothingChanged(InterruptedException interrupt) {
    return new UnavailableException("the call was interrupted, and has changed nothing", interrupt);
  }

  @Override
  public Versions seen() {
    return node.versions();
  }
}
