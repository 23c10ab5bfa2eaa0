package io.parley.it.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.AssertionFailedError;

/**
 * Fails the running test as soon as a node exits that no test has stopped. It interrupts the test's
 * thread, and {@link Eventually} gives up on every thread. It is registered as a service.
 */
public final class NodeWatch
    implements BeforeEachCallback, AfterEachCallback, TestExecutionExceptionHandler {
  private static final int SHOWN_CHARACTERS = 2_000;
  private static final Object LOCK = new Object();
  private static final Set<ProcessHandle> WATCHED = new HashSet<>();
  private static final List<String> DEATHS = new ArrayList<>();
  private static Thread test;

  /** Watches a node until it is released. A failure shows the end of its output. */
  public static void watch(String name, ProcessHandle node, Path output) {
    synchronized (LOCK) {
      WATCHED.add(node);
    }
    var _ = node.onExit().thenRun(() -> exited(name, node, output));
  }

  /** Allows the node to exit. Call this before stopping or killing it. */
  public static void release(ProcessHandle node) {
    synchronized (LOCK) {
      WATCHED.remove(node);
    }
  }

  /** Throws if a node has died since the previous test ended. */
  static void check(String what, Throwable cause) {
    synchronized (LOCK) {
      if (!DEATHS.isEmpty()) {
        throw new AssertionFailedError(what + ": " + String.join("\n", DEATHS), cause);
      }
    }
  }

  private static void exited(String name, ProcessHandle node, Path output) {
    synchronized (LOCK) {
      if (WATCHED.remove(node)) {
        DEATHS.add("the node " + name + " has died. " + output + " ends with:\n" + end(output));
        if (test != null) {
          test.interrupt();
        }
      }
    }
  }

  private static String end(Path output) {
    try {
      String text = new String(Files.readAllBytes(output), UTF_8);
      return text.substring(Math.max(0, text.length() - SHOWN_CHARACTERS));
    } catch (IOException e) {
      return e.toString();
    }
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    synchronized (LOCK) {
      test = Thread.currentThread();
      check("before the test", null);
    }
  }

  /** Reports the death in place of its effects, and lets the test's own clean-up wait again. */
  @Override
  public void handleTestExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    report(failure);
    throw failure;
  }

  @Override
  public void afterEach(ExtensionContext context) {
    synchronized (LOCK) {
      test = null;
      report(null);
    }
  }

  /** Throws once for the deaths so far, so that later tests can start the node again. */
  static void report(Throwable effect) {
    synchronized (LOCK) {
      try {
        check("during the test", effect);
      } catch (AssertionFailedError death) {
        DEATHS.clear();
        Thread.interrupted();
        throw death;
      }
    }
  }
}
