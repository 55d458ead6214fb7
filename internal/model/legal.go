package model

// This file recognizes legal notices in comments.

import (
	"regexp"
	"strings"
	"sync"
)

// Parts of the patterns in legalNotice.
const (
	sentenceStart = `(^|[.;] )`
	fewWords      = `(\S+ ){0,4}`
	thisWork      = `(this|these) (source )?(code|content|document|file|library|material|program|project|schema|software|work)s?`

	// knownLicense is followed by the word "license". licenseAcronym needs no such word.
	knownLicense   = `(apache|boost|bsd|business source|community|eclipse|elastic|gnu|isc|mit|mozilla|public|zlib)`
	licenseAcronym = `(apache[- ]v?2|[al]?gpl|bsd|bu?sl|cc0|cc-by|cddl|creative commons|[em]pl|isc|mit|sspl|unlicense)(v?\d|\b)`
)

// legalNotice matches a paragraph that claims rights, grants them or disclaims liability, in the
// stock phrases of source headers. A mention of a license, a copyright or a warranty is not enough,
// because a message may be about one. Only the last paragraph of a header needs to match.
//
// A space in a pattern also matches a line break, and ^ and $ match at each line.
var legalNotice = lazyPhrases(
	// Claims.
	`\bcopyright(ed)?:? ?(\(c\)|©|(19|20)\d\d)`,
	`(?-i:^(Portions )?(Copyright|COPYRIGHT):? (by |the |[\p{Lu}\[<{$]))`,
	`^©|(©|\(c\)) ?(19|20)\d\d|(?-i:^\(C\) Copyright)`,
	`\A\(c\) (?-i:(\p{Lu}\S* ){1,4})(19|20)\d\d\b`,
	`\A(\(c\)|property of) `+fewWords+`(?-i:Corp|Corporation|GmbH|Inc|LLC|Ltd)\b`,
	`\ball rights reserved\b`,
	`\bspdx-(license-?identifier|file\w+) ?:`,

	// Grants, and references to their terms.
	sentenceStart+`(dual[- ])?licen[cs]ed (under|(?-i:to (the )?\p{Lu})|materials)`,
	thisWork+` (is|are) (\S+ )?(licen[cs]ed|copyrighted|free software|protected by copyright)`,
	thisWork+` (is|are|may be) `+fewWords+`(under|subject to|governed by|covered by) (\S+ ){0,8}\S*licen[cs]e`,
	thisWork+` (is|are) `+fewWords+`public domain`,
	`\buse of `+thisWork+` (is|will be) (governed|subject)|\bsubject to licen[cs]e terms`,
	`\A`+licenseAcronym+`\S*( licen[cs]ed\.?)?\z`,
	`\b(available|distributed|licen[cs]ed|provided|published|released) under (the )?(terms of (the )?)?(OSI-approved |GNU )?(`+licenseAcronym+`|`+knownLicense+`\S* `+fewWords+`licen[cs]e\b)`,
	`\bcopy of the GNU `+fewWords+`licen[cs]e\b|\bthis source code form is\b|\bis free software\W+you can redistribute`,
	`(?-i:\b([Ss]ee|found in|please (read|view)) (the )?(\S+ ){0,2}\W*(LICEN[CS]E|COPYING)\b)`,
	`\A(@?licen[cs]e:? |(the )?(\S+ )?)(`+knownLicense+`|`+licenseAcronym+`)\S* (\S+ ){0,2}licen[cs]e,?( version)?( \S*[\d)]\.?)?\.?$`,
	`^(@licen[cs]e\b|licen[cs]e: (`+licenseAcronym+`|`+knownLicense+`\b|proprietary))`,
	`\bsee (the )?(file )?\W*licen[cs]e\.(md|terms|txt)\b`,
	`\A<?https?://\S*licen[cs]e\S*\z`,
	`\bpermission (is hereby granted|is granted to anyone|to use, copy)`,
	`\bredistributions? (and use in source|of source code|in binary form)`,
	`\b(above|this) (copyright|permission) notice\b|\bexcept as contained in this notice`,
	`\b(may not use this file|obtain a copy of the licen[cs]e|limitations under the licen[cs]e|contributor licen[cs]e agreement)`,
	`^(change licen[cs]e|additional use grant|licensor):|^change date: \S+\z|^end (of )?licen[cs]e( block|\W*$)`,
	`\bas a special exception, (the copyright|you may|if you link)`,
	`\bif you need additional information or have any questions`,

	// Disclaimers.
	`\b(without (any )?warrant(y|ies) (of any|or conditions)|without any warranty|merchantability|in no event shall)\b`,

	// Proprietary notices.
	`\A(?-i:CONFIDENTIAL|PROPRIETARY):|\b(unpublished proprietary|information contained herein)\b`,
	`\b(proprietary,? (and|&) confidential|confidential,? (and|&) proprietary)( information| property| to| [-–—] |[.,;:]|$)`,
	`\A(?-i:(\p{Lu}\S* ){0,4}(Confidential|CONFIDENTIAL|Proprietary|PROPRIETARY))([./]| [-–—] |\z)`,
	sentenceStart+`(company confidential|proprietary (software|source code) of|not for (re)?distribution)\b`,
	`\b(government users restricted rights|its trade secrets|retains? all intellectual property|no part of `+thisWork+` may be)\b`,
	`(?-i:^([\p{Lu}.,]+ ){0,4}(CONFIDENTIAL|PROPRIETARY)$)`,
	`\b(this|these) (source )?(code|file|material|program|software)s? (is|are|contains?) `+fewWords+`(confidential|proprietary|trade secrets?|property of)\b`,
	`\bthis schema is (confidential|proprietary)(\.|$| and (must|may) not be)`,
	`\bthis schema (is (confidential|proprietary) to|is the `+fewWords+`property of|contains ((confidential|proprietary) information|trade secrets) of) (?-i:\p{Lu})`,
	`\bunauthori[sz]ed (copying|reproduction|use)\b[^.]*\b(prohibited|forbidden)`,
	sentenceStart+`do not (copy or |re)?distribute( or \w+)?(\.|\z| outside| without)`,
)

// legalDetail matches a paragraph that continues a notice. Its phrases are also at home in a
// description, such as "Uploads the LICENSE file", so they count only directly below a
// [legalNotice] or another such paragraph.
var legalDetail = lazyPhrases(
	`\b(under|subject to|governed by|terms of|cop(y|ies) of|defined by|accordance with) `+fewWords+`\S*`+knownLicense+`\S* `+fewWords+`licen[cs]e\b`,
	`(?-i:\b(LICEN[CS]E|COPYING)(\.md|\.txt)?\W? file\b|\b([Ss]ee|in|read) (the )?(\S+ ){0,2}\W*(LICEN[CS]E|COPYING)\b)`,
	`\b(is|are) provided (by (\S+ ){1,7})?(["'“‘`+"`"+`]+as[- ]is|(?-i:AS[- ]IS))`,
	thisWork+` (is|are|contains?) `+fewWords+`(confidential|proprietary|trade secrets?|property of)\b`,
	`\b(contained herein|(prior|express|explicit) written (consent|permission)|unpublished (proprietary|work))\b`,
	`\bunauthori[sz]ed (copying|reproduction|distribution|disclosure|use,|use of `+thisWork+`)`,
	`\b(views and conclusions contained in|this notice may not be removed)\b`,
)

// lazyPhrases is like [lazyPattern], for the patterns of [legalNotice] and [legalDetail].
// They ignore case, except where they say otherwise.
func lazyPhrases(phrases ...string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp {
		anySpace := strings.NewReplacer("[- ]", `[-\s]`, " ", `\s`)
		return regexp.MustCompile("(?im)" + anySpace.Replace(strings.Join(phrases, "|")))
	})
}

// lazyPattern returns a regular expression that matches any of the alternatives. It is compiled
// on first use, because few schemas have a comment that touches the brace.
func lazyPattern(alternatives ...string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(strings.Join(alternatives, "|")) })
}

// noticeEnd returns the index of the line after the last paragraph that is a legal notice,
// or 0 if there is none.
func noticeEnd(lines []string) int {
	end, followsNotice := 0, false
	var paragraph []string
	for i, line := range lines {
		if line == "" {
			continue
		}
		words := strings.Fields(strings.Trim(line, frameCharacters))
		paragraph = append(paragraph, strings.Join(words, " "))
		if i+1 < len(lines) && lines[i+1] != "" {
			continue
		}

		text := strings.Join(paragraph, "\n")
		followsNotice = legalNotice().MatchString(text) || followsNotice && legalDetail().MatchString(text)
		if followsNotice {
			end = i + 1
		}
		paragraph = nil
	}
	return end
}
