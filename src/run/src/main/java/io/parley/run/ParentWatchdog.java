package io.parley.run;

import java.lang.reflect.InvocationTargetException;
import java.util.Arrays;

/**
 * The main class of a node's JVM. It runs the server's main class and exits when the parent process
 * is gone. A parent killed by SIGKILL cannot clean up itself. This class uses no other Parley
 * class. It is the only one on the class path, which the server's applications can see.
 */
public final class ParentWatchdog {
  /**
   * The polling interval. It is short, so that the ports are freed soon; a poll takes microseconds.
   */
  private static final long LOOK_MILLIS = 500;

  /** A shutdown takes about a second; one that hangs is cut off. */
  private static final long EXIT_DEADLINE_MILLIS = 10_000;

  private static final int EXIT_ORPHANED = 3;

  private ParentWatchdog() {}

  /**
   * Runs until the server ends.
   *
   * @param arguments the process id of the parent, the main class to run, and its arguments
   */
  public static void main(String[] arguments) throws Exception {
    long parent = Long.parseLong(arguments[0]);
    Thread watch = new Thread(() -> watch(parent), "parley-parent-watch");
    watch.setDaemon(true);
    watch.start();
    try {
      Class.forName(arguments[1])
          .getMethod("main", String[].class)
          .invoke(null, (Object) Arrays.copyOfRange(arguments, 2, arguments.length));
    } catch (InvocationTargetException e) {
      throw new IllegalStateException("the server did not start", e.getCause());
    }
  }

  private static void watch(long parent) {
    // Ask the system for the real parent, because the given process may already be gone.
    ProcessHandle handle =
        ProcessHandle.current().parent().filter(p -> p.pid() == parent).orElse(null);
    while (handle != null && !isGone(handle)) {
      pause(LOOK_MILLIS);
    }
    Thread exit = new Thread(() -> System.exit(EXIT_ORPHANED), "parley-orphaned");
    exit.setDaemon(true);
    exit.start();
    pause(EXIT_DEADLINE_MILLIS);
    Runtime.getRuntime().halt(EXIT_ORPHANED);
  }

  /** A JVM that is out of file descriptors sees no process, not even itself. */
  private static boolean isGone(ProcessHandle process) {
    return !process.isAlive() && ProcessHandle.current().isAlive() && !process.isAlive();
  }

  private static void pause(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      // Nobody has a reason to interrupt this thread: look again at once.
    }
  }
}
