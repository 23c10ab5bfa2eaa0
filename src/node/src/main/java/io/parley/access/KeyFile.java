package io.parley.access;

import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.JWKSetCacheRefreshEvaluator;
import com.nimbusds.jose.jwk.source.JWKSetSource;
import com.nimbusds.jose.proc.SecurityContext;
import io.parley.text.EncodingException;
import io.parley.text.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.text.ParseException;

/** A key set (RFC 7517) in a file, read whenever it is asked for. */
record KeyFile(Path path) implements JWKSetSource<SecurityContext> {

  @Override
  public JWKSet getJWKSet(
      JWKSetCacheRefreshEvaluator refresh, long currentTime, SecurityContext context)
      throws KeySourceException {
    try {
      return JWKSet.parse(TextFile.read(path));
    } catch (EncodingException e) {
      return loadDespiteEncoding(e);
    } catch (IOException e) {
      throw new KeySourceException("key set " + path + " cannot be read: " + e, e);
    } catch (ParseException e) {
      throw new KeySourceException(
          "key set "
              + path
              + " cannot be read, want a JSON Web Key Set without comments or trailing commas: "
              + e.getMessage(),
          e);
    }
  }

  /** Keys are ASCII, so they are usable even if another field of the file is not UTF-8. */
  private JWKSet loadDespiteEncoding(EncodingException fault) throws KeySourceException {
    try {
      return JWKSet.load(path.toFile());
    } catch (IOException | ParseException e) {
      throw new KeySourceException("key set " + fault.getMessage(), e);
    }
  }

  @Override
  public void close() {}
}
