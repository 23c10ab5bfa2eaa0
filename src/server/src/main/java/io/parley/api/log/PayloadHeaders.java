package io.parley.api.log;

import io.parley.api.http.Paths;
import io.parley.entry.FirstWrite;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An entry's stream and attributes, as headers of the response with its payload. */
public final class PayloadHeaders {
  private PayloadHeaders() {}

  /** The values are percent-encoded, as in an append. */
  public static Map<String, String> of(Entry entry) {
    Map<String, String> headers = new LinkedHashMap<>();
    EntryAttributes attributes = entry.attributes();
    put(headers, "Parley-Stream", entry.stream());
    put(headers, "Parley-Key", attributes.key());
    put(headers, "Parley-Writer", attributes.writer());
    put(headers, "Parley-Copy-Of", attributes.copyOf());
    put(headers, "Parley-From-Site", FirstWrite.site(entry));
    Identity identity = attributes.identity();
    if (identity != null) {
      put(headers, "Parley-Id", identity.id());
      put(headers, "Parley-Source", identity.source());
      if (identity.sequence() > 0) {
        put(headers, "Parley-Source-Sequence", Long.toString(identity.sequence()));
      }
    }
    return headers;
  }

  private static void put(Map<String, String> headers, String name, @Nullable String value) {
    if (value != null) {
      headers.put(name, Paths.encoded(value));
    }
  }
}
