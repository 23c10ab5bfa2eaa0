package io.parley.api.response;

import io.parley.api.route.RequestContext;
import io.parley.node.error.ReplicationException;
import io.parley.node.state.EventLog;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.servlet.ServletRequest;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Limits the heap that all pages and other large answers use until their clients have read them.
 * When the budget is spent, callers are told to retry, which is safe for a read. Thread-safe.
 */
@ApplicationScoped
public class PageBudget {
  /** A page ends with the entry that brings its payloads to this size. */
  public static final long PAGE_BYTES = EventLog.PAGE_BYTES;

  /**
   * The memory factor while a page is built: payload, text and response, plus one entry over the
   * limit.
   */
  private static final int COST = 6;

  private static final int KIB = 1024;

  /**
   * An eighth of the heap. Output buffers, the store and other calls take the same amount again.
   */
  private static final int HEAP_DIVISOR = 8;

  /** What a call may hold in memory for each origin, such as a counter's row and its JSON. */
  private static final int ORIGIN_KIB = 1;

  /** This many origins cost too little to count. */
  private static final int FEW_ORIGINS = 64;

  private final Semaphore kibibytes;
  private final int total;

  /** A budget for this JVM's heap. */
  public PageBudget() {
    this(Runtime.getRuntime().maxMemory());
  }

  PageBudget(long heapBytes) {
    total = (int) (Math.max(COST * PAGE_BYTES, heapBytes / HEAP_DIVISOR) / KIB);
    kibibytes = new Semaphore(total);
  }

  /** Builds the response for a page. Its budget is released once the call is answered. */
  public Response page(ServletRequest request, Supplier<byte[]> page) {
    return page(request, PAGE_BYTES, page);
  }

  /**
   * Like {@link #page(ServletRequest, Supplier)}, for a page that is known to be smaller.
   *
   * @param bytes the most that its items weigh, up to {@link #PAGE_BYTES}
   */
  public Response page(ServletRequest request, long bytes, Supplier<byte[]> page) {
    return page(request, bytes, 0, page);
  }

  /**
   * Like {@link #page(ServletRequest, long, Supplier)}, for an answer that also takes memory for
   * each of these origins.
   */
  public Response page(ServletRequest request, long bytes, int origins, Supplier<byte[]> page) {
    return page(RequestContext.of(request), bytes, origins, page);
  }

  /** The same for a page that is built off the request's thread, where the request is unusable. */
  public Response page(RequestContext call, long bytes, int origins, Supplier<byte[]> page) {
    // Capping this at just over half of the budget keeps two calls with very many origins from
    // running at once, but leaves room for small calls.
    int forOrigins = origins <= FEW_ORIGINS ? 0 : Math.min(ORIGIN_KIB * origins, total / 2 + 1);
    int reserved = (int) Math.min(total, COST * bytes / KIB + forOrigins);
    if (!kibibytes.tryAcquire(reserved)) {
      throw new ReplicationException(
          "Too many pages are being read: they fill an eighth of the heap. Try again in a moment.");
    }
    AtomicInteger held = new AtomicInteger(reserved);
    call.onReturn(() -> kibibytes.release(held.get()));
    byte[] body = page.get();
    // The page is built, so only its bytes stay in memory. Release the rest of the reservation now.
    int kept = Math.min(reserved, body.length / KIB + 1);
    held.set(kept);
    kibibytes.release(reserved - kept);
    return Response.ok(body, MediaType.APPLICATION_JSON_TYPE).build();
  }
}
