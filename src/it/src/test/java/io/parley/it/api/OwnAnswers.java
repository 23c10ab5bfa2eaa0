package io.parley.it.api;

import io.parley.it.server.ServerSetup;
import java.util.regex.Pattern;

/** Responses that a server sends without calling Parley. Parley cannot change them. */
public enum OwnAnswers {
  WILDFLY("(?!)", 404),

  /**
   * Payara refuses a zero byte in a path with an empty 400. It sends 100 Continue before asking
   * whether the application wants the body.
   */
  PAYARA(".*%00.*", 100);

  private static final Pattern ERROR = Pattern.compile(" ERROR |\\[SEVERE]");

  private final String refusedPath;
  private final int firstToExpect;

  OwnAnswers(String refusedPath, int firstToExpect) {
    this.refusedPath = refusedPath;
    this.firstToExpect = firstToExpect;
  }

  /** Returns the answers of the product under test. */
  public static OwnAnswers tested() {
    return ServerSetup.tested().isPayara() ? PAYARA : WILDFLY;
  }

  /** Whether a path, without its query, is answered by an empty 400. */
  public boolean refuses(String path) {
    return path.replaceAll("\\?.*", "").matches(refusedPath);
  }

  /** The first status when a client asks whether to send a body that is not wanted. */
  public int firstToExpect() {
    return firstToExpect;
  }

  /** Returns whether the log has an error in any of these servers' formats. */
  public static boolean hasError(String log) {
    return ERROR.matcher(log).find();
  }
}
