package io.parley.api.route;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The query parameters of a resource method that reads them as a map. Others are refused. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface QueryNames {
  /** Those that may be given once. */
  String[] value();

  /** Those that may be repeated. */
  String[] lists() default {};

  /** Any name that begins with one of these may be given once. */
  String[] prefixes() default {};
}
