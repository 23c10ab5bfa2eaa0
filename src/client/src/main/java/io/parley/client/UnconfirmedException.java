package io.parley.client;

import io.parley.client.internal.HostServer;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * A write has gone to a node that did not answer in time, or before the caller was interrupted: it
 * may have taken effect, or may yet. Check before you write again.
 *
 * @since 1.0.0
 */
public final class UnconfirmedException extends ParleyException {
  private static final long serialVersionUID = 1;

  private final URI node;

  /** Takes the address of the node that got the write, and the last failure, if any. */
  public UnconfirmedException(URI node, @Nullable Throwable cause) {
    super(
        "the write has gone to "
            + node
            + ", which did not say whether it took it. It may have taken effect, so check before you repeat it yourself"
            + HostServer.bootHint(),
        cause);
    this.node = node;
  }

  /** The node that knows the outcome. */
  public URI node() {
    return node;
  }
}
