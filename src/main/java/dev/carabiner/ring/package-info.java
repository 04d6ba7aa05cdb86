/**
 * The mathematics of the ring: which member owns a key, and what a change of members moves.
 *
 * <p>May use the JDK and hash4j. No Vert.x, clock, thread, log or randomness: the same members give
 * the same ring on every machine.
 *
 * <p>Entry class: {@link HashRing}. Applications may use it without a cluster.
 *
 * <p>The circle is the 2<sup>64</sup> unsigned values of a hash. Each member has points on it. A
 * key belongs to the member of the first point that is strictly greater than the key's hash. Beyond
 * the last point, it belongs to the member of the first point. Hash functions, points of a member,
 * order of points and digest are part of the format. All members of a cluster must agree on them,
 * so they must not change between releases.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A ring depends only on its hash, its virtual nodes and its members, never on the order in
 *       which members came and went. That is also true where points collide: all of them stay, in
 *       order of name.
 *   <li>A new member takes keys and gives away none. A leaving member gives away its own keys and
 *       moves no others. A greater weight only adds points.
 *   <li>Every member has at least one point, however small its weight.
 *   <li>The list of replicas for a count starts with the list for any smaller count.
 *   <li>Everything public is immutable, so threads may share it.
 * </ul>
 *
 * <p>Implementation: {@link PointTable} cuts the circle into segments, and {@link Segment} cuts
 * each of them into cells. Rings that differ by one member share the segments in which that member
 * has no point. So a lookup reads two places in memory, a change costs only as much as what it
 * changes, and a comparison skips what two rings share. {@link ReplicaWalk} searches replicas anew
 * each time. A table of replicas would take more memory than the points, and most of it would
 * change with every member.
 *
 * <p>The terms of this package (the page Glossary defines the others):
 *
 * <ul>
 *   <li><b>point</b>: a place on the circle, unsigned, taken by one virtual node of one member.
 *   <li><b>virtual nodes</b>: how many points a member of weight 1 has.
 *   <li><b>range</b>: a stretch of the circle, start included, end excluded; it may run over the
 *       top, that is, wrap around from the highest hash to 0.
 *   <li><b>share</b>: the length of a range, or of all ranges of a member, as a part of the circle.
 *   <li><b>segment</b>: one of the equal parts of the circle. Their number is a power of two, and
 *       each has some 50 points.
 *   <li><b>cell</b>: one of the equal parts of a segment; most cells have no points.
 *   <li><b>owner</b>: inside the package, also the number that stands for a member in the table
 *       of points.
 *   <li><b>zone</b>: members that may fail together. All members without a zone count as one zone,
 *       because they are not known to fail independently.
 * </ul>
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.ring;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
