package io.parley.client.internal.json;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What JSON-B's default mapping does with one of the application's classes, for {@link RoundTrip}.
 * Each class is examined once. Thread-safe.
 *
 * <p>A class is <b>plain</b> if JSON-B writes and reads each of its fields directly, as in a record
 * or a bean. Other classes may come back whole too, but only a trial can tell.
 */
final class ValueClass {
  private static final ClassValue<ValueClass> ALL =
      new ClassValue<>() {
        @Override
        protected ValueClass computeValue(Class<?> type) {
          return new ValueClass(type);
        }
      };

  private static final String JSONB = "jakarta.json.bind.annotation.";
  private static final Pattern ACCESSOR = Pattern.compile("(get|is|set)(.+)");
  private static final Pattern FLAG = Pattern.compile("is\\p{Lu}.*");

  private final Class<?> type;

  /** The annotations of the class, its supertypes and its package. */
  private final List<Annotation> annotations = new ArrayList<>();

  /** Whether the application decides which members JSON-B sees. */
  private final boolean hasOwnVisibility;

  private final boolean hasCreator;

  /** Whether the application converts it with an adapter or a serializer. */
  final boolean isConverted;

  /** Whether JSON-B has a way to make an instance. */
  final boolean isCreatable;

  final boolean isPlain;

  /** Why no instance may be written; null if there is no such reason. */
  final @Nullable String refusal;

  /** The properties whose fields must come back. */
  final List<Property> state;

  /** The written properties whose type does not tell whether their values come back. */
  final List<Property> open;

  /**
   * The optional properties, and those that a new instance fills, with their initial values. JSON-B
   * omits a null or an empty optional, so the initial value comes back instead.
   */
  final Map<Property, @Nullable Object> initial = new LinkedHashMap<>();

  /** Whether an instance has come back as it was. */
  volatile boolean hasPassed;

  /** Whether it is a record that has passed, and whose components all have exact types. */
  volatile boolean isExact;

  private ValueClass(Class<?> type) {
    this.type = type;
    Set<Class<?>> hierarchy = new LinkedHashSet<>();
    addHierarchy(type, hierarchy);
    hierarchy.forEach(one -> annotations.addAll(List.of(one.getDeclaredAnnotations())));
    annotations.addAll(List.of(type.getPackage().getAnnotations()));
    hasOwnVisibility = has(annotations, "JsonbVisibility");
    isConverted = converts(annotations);
    hasCreator =
        Stream.<AnnotatedElement>concat(
                Stream.of(type.getDeclaredConstructors()), Stream.of(type.getDeclaredMethods()))
            .anyMatch(one -> has(List.of(one.getAnnotations()), "JsonbCreator"));
    Optional<Constructor<?>> constructor =
        Stream.of(type.getDeclaredConstructors())
            .filter(one -> one.getParameterCount() == 0)
            .findAny();
    isCreatable = type.isRecord() || hasCreator || constructor.isPresent();

    List<Property> all = properties(hierarchy);
    state = all.stream().filter(Property::isState).toList();
    open = all.stream().filter(Property::isOpen).toList();
    refusal = refusal(all);
    boolean direct = !hasOwnVisibility && state.stream().allMatch(Property::isDirect);
    Object fresh =
        direct && !isConverted && !hasCreator && !type.isRecord()
            ? constructor.map(ValueClass::create).orElse(null)
            : null;
    isPlain = fresh != null || (direct && type.isRecord());
    for (Property property : state) {
      Class<?> raw = property.in(DeclaredType.OBJECT).raw();
      if (fresh != null && !raw.isPrimitive()) {
        Object value = property.stored(fresh);
        if (value != null || raw.getName().startsWith(Optional.class.getName())) {
          initial.put(property, value);
        }
      }
    }
  }

  static ValueClass of(Class<?> type) {
    return ALL.get(type);
  }

  /** Whether it is a class of the JDK, whose fields are closed to reflection. */
  static boolean isJdk(Class<?> type) {
    ClassLoader loader = type.getClassLoader();
    return loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
  }

  /** An annotation's element; null if it has none of this name. */
  static @Nullable Object attribute(Annotation annotation, String name) {
    try {
      Method element = annotation.annotationType().getMethod(name);
      element.trySetAccessible();
      return element.invoke(annotation);
    } catch (ReflectiveOperationException absent) {
      return null;
    }
  }

  private static @Nullable Object create(Constructor<?> constructor) {
    try {
      constructor.trySetAccessible();
      return constructor.newInstance();
    } catch (ReflectiveOperationException e) {
      // The class is not plain then, and a trial reports the failure.
      return null;
    }
  }

  private static void addHierarchy(@Nullable Class<?> type, Set<Class<?>> hierarchy) {
    if (type != null && !isJdk(type) && hierarchy.add(type)) {
      addHierarchy(type.getSuperclass(), hierarchy);
      Stream.of(type.getInterfaces()).forEach(one -> addHierarchy(one, hierarchy));
    }
  }

  private static boolean has(List<Annotation> annotations, String name) {
    return annotations.stream()
        .anyMatch(one -> one.annotationType().getName().equals(JSONB + name));
  }

  private static boolean converts(List<Annotation> annotations) {
    return has(annotations, "JsonbTypeAdapter") || has(annotations, "JsonbTypeSerializer");
  }

  private static boolean formats(List<Annotation> annotations) {
    return has(annotations, "JsonbDateFormat") || has(annotations, "JsonbNumberFormat");
  }

  /** Joins the fields with their getters and setters. */
  private List<Property> properties(Set<Class<?>> hierarchy) {
    Map<String, Property> byKey = new LinkedHashMap<>();
    List<Property> shadowed = new ArrayList<>();
    for (Class<?> owner : hierarchy) {
      for (Field field : owner.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers()) && !field.isSynthetic()) {
          Property property = new Property(field);
          if (byKey.putIfAbsent(key(field.getName(), field.getType()), property) != null) {
            shadowed.add(property);
          }
        }
      }
    }
    for (Class<?> owner : hierarchy) {
      for (Method method : owner.getDeclaredMethods()) {
        if (!Modifier.isStatic(method.getModifiers()) && !method.isSynthetic()) {
          addAccessor(method, byKey);
        }
      }
    }
    return Stream.concat(byKey.values().stream(), shadowed.stream()).toList();
  }

  private void addAccessor(Method method, Map<String, Property> byKey) {
    boolean gets = method.getParameterCount() == 0 && method.getReturnType() != void.class;
    Property component = byKey.get(key(method.getName(), method.getReturnType()));
    Matcher name = ACCESSOR.matcher(method.getName());
    if (type.isRecord() && gets && component != null && component.name.equals(method.getName())) {
      component.add(method, component.name);
    } else if (name.matches()
        && (name.group(1).equals("set") ? method.getParameterCount() == 1 : gets)) {
      String property = decapitalized(name.group(2));
      Class<?> value = gets ? method.getReturnType() : method.getParameterTypes()[0];
      byKey
          .computeIfAbsent(key(property, value), _ -> new Property(property))
          .add(method, property);
    }
  }

  /** Gives a field such as isActive or url the same key as the getter isActive or getURL. */
  private static String key(String name, Class<?> type) {
    boolean flag = (type == boolean.class || type == Boolean.class) && FLAG.matcher(name).matches();
    return name.substring(flag ? 2 : 0).toLowerCase(Locale.ROOT);
  }

  /** The rule of JavaBeans, which leaves a name such as URL as it is. */
  private static String decapitalized(String name) {
    return name.length() > 1 && Character.isUpperCase(name.charAt(1))
        ? name
        : Character.toLowerCase(name.charAt(0)) + name.substring(1);
  }

  private @Nullable String refusal(List<Property> all) {
    for (Property property : all) {
      Optional<Annotation> exclusion = property.exclusion();
      if (property.isWritten() && exclusion.isPresent()) {
        return "%s has an exclusion by @%s, which JSON-B ignores, so it would be stored. To leave it out, add jakarta.json.bind.annotation.JsonbTransient, or make its field transient. To use another JSON library, make a codec with Codec.of"
            .formatted(property, exclusion.get().annotationType().getSimpleName());
      }
    }
    // Getters that are inherited from the JDK are not among the properties.
    boolean hasGetter =
        Stream.of(type.getMethods())
            .filter(one -> isJdk(one.getDeclaringClass()) && !one.getName().equals("getClass"))
            .anyMatch(one -> one.getParameterCount() == 0 && one.getName().startsWith("get"));
    return state.isEmpty() || hasGetter || all.stream().anyMatch(Property::isWritten)
        ? null
        : state.getFirst() + " " + Property.NO_GETTER;
  }

  /** A field with its getter and setter, any of which may be missing. */
  final class Property {
    private static final String NO_GETTER =
        "is not public and has no public getter, so JSON-B does not write it. Add a getter and a setter, or use a record. To leave it out, make it transient";

    private final String name;
    private final List<Annotation> own = new ArrayList<>();
    private @Nullable Field field;
    private boolean isFieldAccessible;
    private @Nullable Method getter;
    private @Nullable Method setter;
    private boolean isGetterTransient;

    /** Whether JSON-B, which compares names exactly, takes the getter for another property. */
    private boolean isGetterApart;

    /** Whether an accessor is not public, which makes JSON-B pass over even a public field. */
    private boolean hasHiddenAccessor;

    /** Its type in a class without type arguments, which is computed on first use. */
    private volatile @Nullable DeclaredType declared;

    private Property(String name) {
      this.name = name;
    }

    private Property(Field field) {
      this(field.getName());
      this.field = field;
      isFieldAccessible = field.trySetAccessible();
      own.addAll(List.of(field.getAnnotations()));
    }

    private void add(Method accessor, String property) {
      List<Annotation> added = List.of(accessor.getAnnotations());
      own.addAll(added);
      if (!Modifier.isPublic(accessor.getModifiers())) {
        hasHiddenAccessor = true;
      } else if (accessor.getParameterCount() == 1) {
        if (setter == null || accessor.getGenericParameterTypes()[0].equals(genericType())) {
          setter = accessor;
        }
      } else {
        isGetterTransient |= has(added, "JsonbTransient");
        if (getter == null) {
          accessor.trySetAccessible();
          getter = accessor;
          isGetterApart = !property.equals(name);
        }
      }
    }

    private Type genericType() {
      return getter != null
          ? getter.getGenericReturnType()
          : field != null ? field.getGenericType() : Object.class;
    }

    private boolean fieldIs(int modifier) {
      return field != null && (field.getModifiers() & modifier) != 0;
    }

    private boolean isWritten() {
      boolean isFieldTransient =
          fieldIs(Modifier.TRANSIENT)
              || (field != null && has(List.of(field.getAnnotations()), "JsonbTransient"));
      return !isGetterTransient
          && (!isFieldTransient || isGetterApart)
          && (getter != null || fieldIs(Modifier.PUBLIC) || (hasOwnVisibility && field != null));
    }

    /** Whether the application has chosen its JSON, and so how much of it comes back. */
    private boolean hasOwnForm() {
      return converts(own)
          || formats(own)
          || (formats(annotations) && in(DeclaredType.OBJECT).isExact() && isWritten());
    }

    private Optional<Annotation> exclusion() {
      Class<?> raw = in(DeclaredType.OBJECT).raw();
      return Exclusions.find(
          List.of(name, key(name, raw)), own, annotations, List.of(raw.getAnnotations()));
    }

    private boolean isState() {
      return field != null
          && !fieldIs(Modifier.TRANSIENT)
          && !has(own, "JsonbTransient")
          && exclusion().isEmpty()
          && !(hasOwnForm() && flaw() == null);
    }

    private boolean isOpen() {
      return isWritten() && !hasOwnForm() && !in(DeclaredType.OBJECT).isExact();
    }

    private boolean isDirect() {
      if (type.isRecord()) {
        return true;
      }
      Type stored = Objects.requireNonNull(field).getGenericType();
      return flaw() == null
          && !hasHiddenAccessor
          && genericType().equals(stored)
          && (setter == null || setter.getGenericParameterTypes()[0].equals(stored))
          && Objects.equals(renaming(getter), renaming(setter));
    }

    private static @Nullable Annotation renaming(@Nullable Method accessor) {
      return Stream.ofNullable(accessor)
          .flatMap(one -> Stream.of(one.getAnnotations()))
          .filter(one -> has(List.of(one), "JsonbProperty"))
          .findAny()
          .orElse(null);
    }

    /** What in its declaration keeps the field from coming back; null if nothing is known. */
    @Nullable String flaw() {
      if (hasOwnVisibility || type.isRecord()) {
        return null;
      } else if (getter == null && !fieldIs(Modifier.PUBLIC)) {
        return NO_GETTER;
      } else if (hasCreator) {
        return null;
      } else if (fieldIs(Modifier.FINAL)) {
        return "is final, so JSON-B does not read it. Remove final and add a public setter, or use a record";
      }
      return setter != null || fieldIs(Modifier.PUBLIC)
          ? null
          : "has no public setter, so JSON-B does not read it. Add one, or use a record";
    }

    /** Its type in an object of this type. */
    DeclaredType in(DeclaredType owner) {
      if (!owner.arguments().isEmpty()) {
        return DeclaredType.of(genericType(), owner);
      }
      DeclaredType known = declared;
      if (known == null) {
        known = DeclaredType.of(genericType(), DeclaredType.OBJECT);
        declared = known;
      }
      return known;
    }

    /** Whether {@link #stored} has a way to the value. A module may deny that. */
    boolean isReadable() {
      return isFieldAccessible || getter != null || fieldIs(Modifier.PUBLIC);
    }

    /** The value of the field, or that of the getter if the field is closed to reflection. */
    @Nullable Object stored(Object object) {
      return read(object, !isFieldAccessible);
    }

    /** The value that JSON-B writes. */
    @Nullable Object written(Object object) {
      return read(object, !hasOwnVisibility || !isFieldAccessible);
    }

    private @Nullable Object read(Object object, boolean byGetter) {
      try {
        if (byGetter && getter != null) {
          return getter.invoke(object);
        }
        return field == null ? null : field.get(object);
      } catch (ReflectiveOperationException e) {
        // JSON-B has just written the object, so it has not used this member either.
        return null;
      }
    }

    @Override
    public String toString() {
      return (field == null ? "the property " : "the field ") + type.getName() + "." + name;
    }
  }
}
