package io.parley.client.internal.call;

import io.parley.client.InvalidReceiptException;
import io.parley.client.ParleyException;
import io.parley.client.RefusedException;
import io.parley.client.UnavailableException;
import io.parley.client.internal.http.Attempt;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.write.Endpoint;
import io.parley.client.internal.write.Endpoints;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One read of a receipt or policy. Unlike other reads, it moves on from a node that lacks the
 * entry, is too old, or has another entry in its place. Its attempts run one after another.
 */
public final class ProofRead<T> {
  private static final String NOT_SIGNED = "urn:parley:problem:not-signed";

  private final Function<HttpResponse<byte[]>, T> parser;
  private final int nodes;
  private @Nullable T result;

  /** How many nodes in a row cannot serve the read, however often they are asked. */
  private int unableInRow;

  private @Nullable ParleyException whyUnable;

  /**
   * The latest refusal that time may cure, because the entry or its signature is still on its way.
   */
  private @Nullable RefusedException whyPending;

  private ProofRead(Function<HttpResponse<byte[]>, T> parser, int nodes) {
    this.parser = parser;
    this.nodes = nodes;
  }

  public static <T> CompletableFuture<T> start(
      Nodes nodes, String path, Function<HttpResponse<byte[]>, T> parser) {
    List<Endpoint> choice = nodes.choice();
    ProofRead<T> read = new ProofRead<>(parser, choice.size());
    return nodes
        .readUntil(path, choice, read::isFinal)
        .handle(
            (response, failure) -> {
              if (failure == null) {
                return Objects.requireNonNull(read.result);
              }
              // The timeout cuts the last attempt short, so an earlier one has the reason.
              ParleyException why = read.whyPending == null ? read.whyUnable : read.whyPending;
              throw new CompletionException(
                  Calls.cause(failure) instanceof UnavailableException && why != null
                      ? Endpoints.unavailable("no node could serve it in time", choice, why)
                      : Calls.cause(failure));
            });
  }

  /**
   * Judges one attempt, and returns whether the read is over. On success it stores the parsed
   * {@link #result}. It throws once all nodes in a row have proved unable to serve the read.
   */
  private boolean isFinal(Attempt read) {
    if (read.isSuccess()) {
      try {
        result = parser.apply(Objects.requireNonNull(read.answer()));
        return true;
      } catch (InvalidReceiptException e) {
        skip(e);
        return false;
      }
    }
    RefusedException refusal = read.refusal();
    // Any other failure may pass, so this node is still worth asking in the next round.
    unableInRow = 0;
    if (refusal != null && List.of(NOT_SIGNED, Calls.UNKNOWN_NAME).contains(refusal.type())) {
      whyPending = refusal;
      return false;
    }
    return read.isFinal();
  }

  /** Counts a node that cannot serve the read, and ends the read if that is true of all nodes. */
  private void skip(ParleyException why) {
    whyUnable = why;
    if (++unableInRow == nodes) {
      throw why;
    }
  }
}
