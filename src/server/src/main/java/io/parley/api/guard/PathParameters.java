package io.parley.api.guard;

import io.parley.text.internal.PathNames;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.ext.ParamConverter;
import jakarta.ws.rs.ext.ParamConverterProvider;
import jakarta.ws.rs.ext.Provider;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Gives every resource the names in its path without their {@link PathNames escapes}. */
@Provider
@NullMarked
public class PathParameters implements ParamConverterProvider {
  @Override
  public <T> @Nullable ParamConverter<T> getConverter(
      Class<T> type, Type genericType, Annotation[] annotations) {
    if (type != String.class || Stream.of(annotations).noneMatch(PathParam.class::isInstance)) {
      return null;
    }
    return new ParamConverter<>() {
      @Override
      public T fromString(String segment) {
        return type.cast(PathNames.name(segment));
      }

      @Override
      public String toString(T name) {
        return String.valueOf(name);
      }
    };
  }
}
