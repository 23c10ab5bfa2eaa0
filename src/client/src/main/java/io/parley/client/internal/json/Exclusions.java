package io.parley.client.internal.json;

import static io.parley.client.internal.json.ValueClass.attribute;

import java.lang.annotation.Annotation;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the annotations by which Jackson, Gson, Moshi, Fastjson and JSON-B 1 keep a property out of
 * their JSON. JSON-B ignores them. They are known by name, so the client needs none of these
 * libraries.
 */
final class Exclusions {
  private Exclusions() {}

  /**
   * Returns the annotation that excludes a property.
   *
   * @param names the property's names in Java and in JSON
   * @param own the annotations of its field, getter and setter
   * @param ofOwner the annotations of the class that has it
   * @param ofType the annotations of its type
   */
  static Optional<Annotation> find(
      Collection<String> names,
      List<Annotation> own,
      List<Annotation> ofOwner,
      List<Annotation> ofType) {
    List<String> all =
        Stream.concat(
                names.stream(),
                unbundled(own)
                    .filter(one -> name(one).equals("JsonProperty"))
                    .map(one -> String.valueOf(attribute(one, "value"))))
            .toList();
    return unbundled(own)
        .filter(Exclusions::excludesItsProperty)
        .findFirst()
        .or(() -> unbundled(ofOwner).filter(one -> excludesByName(one, all)).findFirst())
        .or(() -> unbundled(ofType).filter(one -> isOn(one, "JsonIgnoreType")).findFirst());
  }

  private static boolean excludesItsProperty(Annotation annotation) {
    return switch (name(annotation)) {
      case "JsonIgnore" -> isOn(annotation, "JsonIgnore");
      case "JsonBackReference" -> true;
      case "JsonProperty" -> String.valueOf(attribute(annotation, "access")).equals("WRITE_ONLY");
      case "Expose", "JSONField" -> Boolean.FALSE.equals(attribute(annotation, "serialize"));
      case "Json" -> Boolean.TRUE.equals(attribute(annotation, "ignore"));
      case "JsonbTransient" -> annotation.annotationType().getName().startsWith("javax.");
      // On a property, these two exclude a part of its value.
      case "JsonIgnoreProperties" -> !ignored(annotation).isEmpty();
      case "JsonIncludeProperties" -> true;
      default -> false;
    };
  }

  private static boolean excludesByName(Annotation annotation, List<String> names) {
    return switch (name(annotation)) {
      case "JsonIgnoreProperties" -> overlap(ignored(annotation), names);
      case "JsonIncludeProperties" -> !overlap(listed(annotation), names);
      default -> false;
    };
  }

  private static boolean isOn(Annotation annotation, String name) {
    return name(annotation).equals(name) && !Boolean.FALSE.equals(attribute(annotation, "value"));
  }

  private static List<String> ignored(Annotation annotation) {
    return Boolean.TRUE.equals(attribute(annotation, "allowGetters"))
        ? List.of()
        : listed(annotation);
  }

  private static List<String> listed(Annotation annotation) {
    return attribute(annotation, "value") instanceof String[] names ? List.of(names) : List.of();
  }

  /** Ignores case, because the libraries differ in how they name a getter such as getURL. */
  private static boolean overlap(List<String> some, List<String> others) {
    return some.stream().anyMatch(one -> others.stream().anyMatch(one::equalsIgnoreCase));
  }

  /** Adds the annotations that an application has bundled in one of its own for Jackson. */
  private static Stream<Annotation> unbundled(List<Annotation> annotations) {
    return annotations.stream()
        .flatMap(
            one -> {
              List<Annotation> inner = List.of(one.annotationType().getAnnotations());
              return inner.stream().anyMatch(meta -> name(meta).equals("JacksonAnnotationsInside"))
                  ? inner.stream()
                  : Stream.of(one);
            });
  }

  private static String name(Annotation annotation) {
    return annotation.annotationType().getSimpleName();
  }
}
