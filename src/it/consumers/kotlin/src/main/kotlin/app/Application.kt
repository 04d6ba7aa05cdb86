package app

import dev.carabiner.spring.CurrentLease
import dev.carabiner.spring.WithLock
import org.springframework.beans.factory.getBean
import org.springframework.boot.SpringApplication
import org.springframework.boot.autoconfigure.EnableAutoConfiguration
import org.springframework.context.annotation.Lazy
import org.springframework.stereotype.Service

@EnableAutoConfiguration
class Application

/** Each call has its lock: through the proxy, or from a caller with the same one. */
@Service
class Billing(@param:Lazy private val self: Billing) {
    @WithLock("orders/#{#id}", waitFor = "1m")
    fun bill(id: String, amount: Long = 10) = println("billed $amount under ${CurrentLease.get().lock()}")

    @WithLock("orders/#{#id}", waitFor = "1m")
    fun billTwice(id: String) = repeat(2) { bill(id) }

    fun billAll(ids: List<String>) = ids.forEach { self.bill(it, 5) }
}

@Service
class Locked {
    @WithLock("orders/#{#id}", waitFor = "0s")
    fun bill(id: String, amount: Long = 10) = Unit
}

@Service
class WithADefaultArgument : Locked() {
    fun run() = bill("1")
}

@Service
class InAnInlineFunction : Locked() {
    fun run() = apply { bill("1", 5) }
}

@Service
class InALambda : Locked() {
    fun run() = Runnable { bill("1", 5) }
}

@Service
class InAnObject : Locked() {
    fun run(): Runnable = object : Runnable {
        override fun run() = bill("1", 5)
    }
}

@Service
class ByReference : Locked() {
    fun run(): (String, Long) -> Unit = ::bill
}

@Service
class WithASequence {
    @WithLock("orders", waitFor = "0s")
    fun all() = sequenceOf("1")
}

fun main(args: Array<String>) {
    fun start(bean: Class<*>) = SpringApplication.run(arrayOf(Application::class.java, bean), args)

    start(Billing::class.java).use {
        it.getBean<Billing>().billTwice("1")
        it.getBean<Billing>().billAll(listOf("2"))
    }
    val mistakes = listOf(
        WithADefaultArgument::class, InAnInlineFunction::class, InALambda::class, InAnObject::class, ByReference::class,
        WithASequence::class,
    )
    for (mistake in mistakes) {
        val refusal = runCatching { start(mistake.java).close() }.exceptionOrNull()
        println("start of ${mistake.simpleName}: ${refusal?.message}")
    }
    println("done")
}
