package io.parley.api.grizzly;

import java.util.List;
import org.glassfish.grizzly.nio.NIOTransport;

/** The ports on which a server serves applications. They may change while it runs. */
interface Ports {
  List<NIOTransport> list() throws ReflectiveOperationException;
}
