package io.parley.api.server;

import jakarta.servlet.http.HttpServletRequest;

/** A task that runs on the request's thread when JAX-RS has returned from the call. */
public final class AfterCall {
  private static final String ATTRIBUTE = AfterCall.class.getName();

  private AfterCall() {}

  /** Sets the call's only task. It runs also if the call fails, and must not block. */
  public static void set(HttpServletRequest request, Runnable task) {
    request.setAttribute(ATTRIBUTE, task);
  }

  public static void run(HttpServletRequest request) {
    if (request.getAttribute(ATTRIBUTE) instanceof Runnable task) {
      request.removeAttribute(ATTRIBUTE);
      task.run();
    }
  }
}
