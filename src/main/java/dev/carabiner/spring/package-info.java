/**
 * Lets Spring Boot 3.5 and 4 configure a client. Only Spring loads these classes.
 *
 * <p>May use {@code dev.carabiner}, {@code client}, {@code micrometer}, {@code shedlock} and
 * {@code vertx}. Entry class: {@link CarabinerAutoConfiguration}.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.spring;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
