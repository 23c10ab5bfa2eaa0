package io.parley.client;

import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.watch.Selector;

/**
 * The {@link LiveMap} of the registers of a prefix. If the codec cannot read a value, the name
 * keeps its previous one and the map is stale.
 *
 * @param <T> the values, which all readers share
 * @since 1.1.0
 */
public final class RegisterMap<T> extends LiveMap<T> {
  RegisterMap(Nodes nodes, String prefix, Codec<T> codec) {
    super(
        nodes,
        Selector.prefix(Selector.Kind.REGISTER, prefix),
        event -> codec.decode(event.payload()));
  }
}
