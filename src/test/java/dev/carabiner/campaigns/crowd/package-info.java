/**
 * Checks on real processes that a busy cluster costs nobody a lease. Start at {@code CrowdCampaign}.
 *
 * <p>The <em>crowd</em> is the application that causes the load. The <em>bystander</em> is another one,
 * which must not suffer from it. Both run on the jar under test, so they use only the released public
 * API, and no test library.
 */
@NullMarked
package dev.carabiner.campaigns.crowd;

import org.jspecify.annotations.NullMarked;
