package io.parley.client.internal.group;

import io.parley.client.Entry;
import io.parley.client.RefusedException;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.json.JsonObject;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * What the parts of one processor share.
 *
 * @param wakeup wakes the processor's loop
 */
public record ProcessorContext(
    Nodes nodes,
    ProcessorOptions options,
    MemberCalls calls,
    ProcessorEvents events,
    Membership membership,
    Wakeup wakeup) {
  public static ProcessorContext of(
      Nodes nodes, Function<JsonObject, Entry> readEntry, ProcessorOptions options) {
    MemberCalls calls = new MemberCalls(nodes, options, readEntry);
    ProcessorEvents events = new ProcessorEvents(options);
    Wakeup wakeup = new Wakeup();
    return new ProcessorContext(
        nodes, options, calls, events, new Membership(nodes, calls, events, wakeup), wakeup);
  }

  /** Makes the end of a request wake the loop, and returns the request. */
  public <T> CompletableFuture<T> signalling(CompletableFuture<T> request) {
    var _ = request.whenComplete((result, failure) -> wakeup.signal());
    return request;
  }

  /** Schedules another attempt of a failed request; false if none can succeed. */
  public boolean retries(RuntimeException failure, Retries retries) {
    // A 401 is left to the renewal too. If the credentials are still refused there, the whole
    // processor ends and can be started again, instead of each partition stopping on its own.
    if (MemberCalls.needsRenewal(failure)
        || (failure instanceof RefusedException refusal && refusal.status() == 401)) {
      membership.renewNow();
    } else if (MemberCalls.isTemporary(failure)) {
      events.retrying(failure);
    } else {
      return false;
    }
    retries.failed(failure);
    wakeup.signal();
    return true;
  }
}
