package io.parley.client;

import io.parley.client.internal.Arguments;
import io.parley.client.internal.call.Download;
import io.parley.client.internal.call.Nodes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.UUID;

/**
 * Fetches one key's line of a statement with its receipts, which {@code parley verify} and the web
 * page check without a node. It shows nothing of other keys. Immutable.
 *
 * <p>A fetch retries until a node has the signatures, or the client's timeout expires. The file
 * itself is streamed, and the timeout then applies to each pause in it.
 *
 * @since 1.0.0
 */
public final class StatementFile {
  private final Nodes nodes;
  private final String path;

  /** Runs before each download, and throws if a rival has superseded the statement. */
  private final Runnable precondition;

  /** The parameter that chooses the content, or empty. */
  private final String content;

  /** Empty for the node's default. */
  private final String witnesses;

  StatementFile(Nodes nodes, String path, Runnable precondition) {
    this(nodes, path, precondition, "", "");
  }

  private StatementFile(
      Nodes nodes, String path, Runnable precondition, String content, String witnesses) {
    this.nodes = nodes;
    this.path = path;
    this.precondition = precondition;
    this.content = content;
    this.witnesses = witnesses;
  }

  /**
   * Includes the key's billed and credited entries that still exist, so that the customer can add
   * them up again.
   */
  public StatementFile withEntries() {
    return new StatementFile(nodes, path, precondition, "&entries=true", witnesses);
  }

  /**
   * As {@link #withEntries}, and shows who signed each credit.
   *
   * @since 1.1.0
   */
  public StatementFile withCorrections() {
    return new StatementFile(
        nodes, path, precondition, "&entries=true&corrections=true", witnesses);
  }

  /**
   * Leaves out the entries and the view's definition with its formulas, so the file proves the
   * signed totals alone.
   *
   * @since 1.1.0
   */
  public StatementFile totalsOnly() {
    return new StatementFile(nodes, path, precondition, "&totalsOnly=true", witnesses);
  }

  /** As {@link Receipts#withWitnesses}. */
  public StatementFile withWitnesses(int count) {
    return new StatementFile(nodes, path, precondition, content, Arguments.witnesses(count));
  }

  /**
   * Creates or replaces a file, whose name should end in {@code .statement.json}. After a failure,
   * the file is as it was before.
   *
   * @throws RefusedException if the key has no line
   * @throws IOException if the file cannot be written, or the transfer breaks off
   */
  public void save(Path file) throws IOException {
    Path part = file.resolveSibling("." + UUID.randomUUID() + ".part");
    try {
      try (OutputStream out = Files.newOutputStream(part, StandardOpenOption.CREATE_NEW)) {
        writeTo(out);
      }
      Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(part);
    }
  }

  /**
   * Writes the file to a stream, and leaves that open.
   *
   * @throws RefusedException if the key has no line
   * @throws IOException if the stream fails, or the transfer breaks off. The stream may then have a
   *     part of the file; after any other exception it has nothing
   */
  public void writeTo(OutputStream out) throws IOException {
    Objects.requireNonNull(out, "out");
    precondition.run();
    Download.copy(nodes, Nodes.withParameter(path + content, "witnesses", witnesses), out);
  }
}
