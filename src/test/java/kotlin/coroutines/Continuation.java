package kotlin.coroutines;

/** Stands for the last parameter that Kotlin gives a suspending function. */
public interface Continuation {}
