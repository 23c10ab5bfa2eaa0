package io.parley.api.response;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.route.RequestContext;
import io.parley.node.error.ReplicationException;
import io.parley.replica.StoreException;
import jakarta.servlet.ServletRequest;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PageBudgetTest {
  /** Room to make two full pages at once. */
  private final PageBudget budget = new PageBudget(96L << 20);

  /** A request that has only attributes. */
  private static ServletRequest request() {
    Map<Object, Object> attributes = new HashMap<>();
    ServletRequest request =
        (ServletRequest)
            Proxy.newProxyInstance(
                PageBudgetTest.class.getClassLoader(),
                new Class<?>[] {ServletRequest.class},
                (proxy, method, arguments) ->
                    switch (method.getName()) {
                      case "setAttribute" -> attributes.put(arguments[0], arguments[1]);
                      default -> attributes.get(arguments[0]);
                    });
    new RequestContext("GET", "", "/").attach(request);
    return request;
  }

  /**
   * Returns whether the budget admits the page. The read fails, so the page keeps its whole
   * reservation.
   */
  private boolean admits(ServletRequest request, long bytes) {
    RuntimeException failure =
        assertThrows(
            RuntimeException.class,
            () ->
                budget.page(
                    request,
                    bytes,
                    () -> {
                      throw new StoreException("read", null);
                    }));
    return !(failure instanceof ReplicationException);
  }

  @Test
  void pagesBeyondTheBudgetAreRefusedUntilOthersAreAnswered() {
    ServletRequest first = request();
    assertTrue(admits(first, PageBudget.PAGE_BYTES));
    assertTrue(admits(request(), PageBudget.PAGE_BYTES / 2));
    assertFalse(admits(request(), PageBudget.PAGE_BYTES));
    assertTrue(admits(request(), 1024), "a small page still fits");

    RequestContext.of(first).returned();
    RequestContext.of(first).returned();
    assertTrue(admits(request(), PageBudget.PAGE_BYTES));
    assertFalse(admits(request(), PageBudget.PAGE_BYTES), "room is given back once");
  }

  @Test
  void anAnswerOverVeryManyOriginsIsMadeAloneButBesideSmallOnes() {
    assertThrows(
        StoreException.class,
        () ->
            budget.page(
                request(),
                0,
                65_536,
                () -> {
                  assertThrows(
                      ReplicationException.class,
                      () -> budget.page(request(), 0, 65_536, () -> new byte[0]));
                  assertTrue(admits(request(), 1024));
                  throw new StoreException("read", null);
                }));
  }
}
