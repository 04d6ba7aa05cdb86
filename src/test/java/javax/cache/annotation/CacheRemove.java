package javax.cache.annotation;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Stands for JCache's annotation. With the real library, Hazelcast would start its cache service in all tests. */
@Retention(RetentionPolicy.RUNTIME)
public @interface CacheRemove {}
