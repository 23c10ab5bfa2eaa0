package io.parley.it;

import java.util.regex.Pattern;

/** Responses that a server sends without calling Parley. Parley cannot change them. */
enum OwnAnswers {
  WILDFLY(400, "(?!)", 404),

  /**
   * Payara refuses a zero byte in a path with an empty 400. For a malformed escape, it logs an
   * exception and sends an empty 200. It sends 100 Continue before asking whether the application
   * wants the body.
   */
  PAYARA(200, ".*%00.*", 100);

  private static final Pattern ERROR = Pattern.compile(" ERROR |\\[SEVERE]");

  private final int malformedPath;
  private final String refusedPath;
  private final int firstToExpect;

  OwnAnswers(int malformedPath, String refusedPath, int firstToExpect) {
    this.malformedPath = malformedPath;
    this.refusedPath = refusedPath;
    this.firstToExpect = firstToExpect;
  }

  /** Returns the answers of the product under test. */
  static OwnAnswers tested() {
    return ServerSetup.tested().isPayara() ? PAYARA : WILDFLY;
  }

  /** The status for a path with a malformed percent-encoding. */
  int malformedPath() {
    return malformedPath;
  }

  /** Whether a path, without its query, is answered by an empty 400. */
  boolean refuses(String path) {
    return path.replaceAll("\\?.*", "").matches(refusedPath);
  }

  /** The first status when a client asks whether to send a body that is not wanted. */
  int firstToExpect() {
    return firstToExpect;
  }

  /** Returns whether the log has an error in any of these servers' formats. */
  static boolean hasError(String log) {
    return ERROR.matcher(log).find();
  }
}
