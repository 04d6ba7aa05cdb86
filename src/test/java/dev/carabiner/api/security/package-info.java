/** Tests authentication, access rules and TLS on real members. */
@NullMarked
package dev.carabiner.api.security;

import org.jspecify.annotations.NullMarked;
