/**
 * The members of the cluster: the ring register, and one member's part in it.
 *
 * <p>May use {@code base.text}, {@code dev.carabiner}, {@code ring}, {@code protocol},
 * {@code base.binary}, {@code base.timing}, {@code ports} and, for its verticle, {@code vertx}.
 *
 * <p>Entry class: {@link Membership}. It reaches the outside world only through
 * {@link MembershipPorts}, so a simulation runs this very class. {@link MembershipVerticle} runs it
 * on a real Vert.x. {@link MembershipReconciler} decides what to write next, and has no side
 * effects. {@link RingDescriptor} is the value of the register.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>The members change only by a compare-and-set of the ring register. Announcements and the
 *       failure detector's list of living members are hints: they only trigger a read.
 *   <li>The version of the ring rises with every change, and the view of a member never goes back
 *       to an older one.
 *   <li>A version stands for one list of members, also after the register has lost writes or was
 *       lost as a whole: see {@link NextVersion}.
 *   <li>Every call ends: with its response, at its deadline, or when the membership closes.
 * </ul>
 *
 * <p>A <b>descriptor</b> lists the members and says how the ring is drawn. A <b>pass</b> reads the
 * register once, and acts on its value. The page Glossary defines the other terms.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.membership;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
