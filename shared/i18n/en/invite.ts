/** Texts about admission: invitations, nearby groups, and connection diagnostics. */
import { grammarOf, sentence } from '../grammar.ts';

const { and, count, or, plural } = grammarOf('en-GB');

const named = (group: string): string => (group === '' ? 'my group' : `“${group}”`);

export const invite = {
  invite: {
    title: 'Invite people',
    create: 'Create invitation',
    making: 'Making an invitation…',
    qrCode: 'QR code',
    offline: 'It works on this computer only, because this computer is not connected to a network.',
    local: 'This invitation works on this computer only.',
    letIn: 'Let other computers in',
    natTraversal: 'Connect to members in other networks',
    natTraversalHint:
      'Computers of a public network, HyperDHT, help members to find yours. They see its internet address, but nothing that you write. Members see it, too.',
    reachability: {
      off: '',
      seeking: 'Making your computer findable on the internet…',
      on: '',
      blocked:
        'People elsewhere can’t find your computer: it is offline, or this network doesn’t allow it. Try another one, such as your phone’s hotspot. Lockstep notices by itself when it works.',
    },
    link: 'Invite link',
    copy: 'Copy invitation',
    /** The sentence before a link to the site, which has the downloads. */
    toOpen: (group: string, isNear: boolean, isForPhones: boolean) =>
      `Join ${named(group)} in Lockstep, on your ${isForPhones ? 'phone or ' : ''}computer${isNear ? ' in my Wi-Fi' : ''}:`,
    /** The sentence before another link. `download` is the page that has the app, if there is one. */
    toPaste: (group: string, isNear: boolean, download: string | null) =>
      `To join ${named(group)}, paste this into Lockstep on your computer${isNear ? ' in my Wi-Fi' : ''} (${download === null ? 'ask me for the app' : `get it at ${download} first`}):`,
    copied: 'Copied. Paste it into an email or another chat.',
    copiedNear: 'Copied. It works only on your Wi-Fi or network.',
    notCopied: 'It could not be copied. Select the link, and copy it by hand.',
    /** “For 50 people until 25 December.” Both parts can be chosen. */
    terms: <Part>(people: Part, time: Part) => sentence`For ${people} ${time}`,
    people: 'How many people',
    time: 'For how long',
    uses: (people: number) =>
      people === 0 ? 'everybody' : people === 1 ? 'one person' : `${count(people)} people`,
    usesLeft: (people: number) =>
      people === 1 ? 'one more person' : `${count(people)} more people`,
    until: (day: string) => `until ${day}`,
    forEver: 'for ever',
    renew: 'Make a new link',
    noCode: 'This link is too long for a QR code.',
    onlyYou: 'They can join while you are online.',
    stayOnline: 'Start Lockstep with this computer',
    hosts: (others: readonly string[]) =>
      `They can join while ${or(['you', ...others])} is online.`,
    trust: 'Whoever has the link can join, and read everything that was said here.',
    trustAsking:
      'Whoever has the link can only ask. Those whom you or an admin let in can read everything that was said here.',
    trustAdmins:
      'Whoever has the link can only ask, and an admin has to say yes. Then they can read everything that was said here.',
    entry: 'How they get in',
    asking: 'after asking',
    withoutAsking: 'without asking',
    more: 'More options',
    all: (invites: number) => `All open invitations (${count(invites)})`,
    by: (name: string) => `By ${name}`,
    byYou: 'By you',
    shownAbove: 'shown above',
    joined: (people: number) =>
      plural(people, {
        one: '1 person has joined',
        other: people === 0 ? 'nobody has joined yet' : `${count(people)} people have joined`,
      }),
    /** Shown while the invitation is still on screen. */
    newcomers: (people: readonly string[]) =>
      plural(people.length, {
        one: `${and(people)} has joined`,
        other: `${and(people)} have joined`,
      }),
    takeBack: 'Take back',
    full: {
      title: (devices: number) => `This group is full: it has ${count(devices)} devices.`,
      remove: 'Nobody can join until you remove somebody, or a member retires an old device.',
      askAdmin: 'Nobody can join until an admin makes room.',
    },
    turnedAway: {
      who: (names: readonly string[], others: number) =>
        and(others === 0 ? names : [...names, `${count(others)} more`]),
      used: (who: string, _people: number) => `${who} could not join: your invitation is full.`,
      expired: (who: string, _people: number) =>
        `${who} could not join: your invitation has ended.`,
      full: (who: string, _people: number) => `${who} could not join: the group was full.`,
      tooOld: (who: string, _people: number) =>
        `${who} could not join: their Lockstep is too old for this group. Ask them to update it.`,
      tooNew: (who: string, _people: number) =>
        `${who} could not join: your Lockstep is too old for theirs. Update it.`,
      inviteAgain: 'Invite again',
      makeRoom: 'Make room',
      copied: (who: string) => `A new invitation is copied. Send it to ${who}.`,
    },
    site: {
      label: 'Lockstep website for invitations',
      hint: 'Phones open your invitations there, so enter only one that you trust.',
      wrong: 'Enter an address like https://school.example.',
    },
  },

  /** Phones that open the page of a member's app. */
  phones: {
    title: 'For guests with a phone',
    showCode: 'Show guests a QR code',
    code: 'QR code for phones',
    enlarge: 'Enlarge',
    largeCode: 'Enlarged QR code',
    scan: 'Scan it. Nothing to install.',
    withoutSite:
      'Phones can join in this Wi-Fi only. From elsewhere they need a Lockstep website, and this app has none.',
    inviteHere: 'Show the code for this Wi-Fi',
    enterSite: 'Enter a website',
    trust:
      'The page comes from this computer, unencrypted: you, or anybody who tampers with this network, could read along and write in that person’s name.',
    portInUse: (port: number) =>
      `Phones can’t connect, because another program is using port ${port}. Close that program, and open this window again.`,
    failed: (why: string) => `Phones can’t connect to this computer (${why}).`,
    onlyHere: (by: string) =>
      `Works in this Wi-Fi, while ${by === '' ? 'the host' : by}’s computer is on.`,
    elsewhere: 'Want to chat from anywhere?',
    askForLink: (by: string) =>
      `Ask ${by === '' ? '' : `${by} `}for a link before you join here. If you use both, the group sees you twice.`,
    joinForGood: 'Chat from anywhere instead',
    gone: 'Waiting for the computer that invited you.',
    goneHint: 'Keep this page open.',
    goneMore: 'Taking long?',
    /** In place of hint, link and advice, if the page comes from the local network. */
    goneLocal: {
      hint: 'This chat works only in its Wi-Fi, while it is on.',
      more: 'What can I do?',
      advice: [
        'Still there? Keep this page open and don’t reload it. What you write is sent when the computer is back. If it shows a new code, scan it.',
        'Gone home? Ask for an invitation link that works from anywhere. You then join as a new member, and what is unsent here stays here.',
      ],
    },
    goneAdvice:
      'What you write is sent when it is back. Check your Wi-Fi. If the computer shows a new code, scan it.',
  },

  /** For inviting a person over the phone, without a link. */
  code: {
    asking: (reach: 'computer' | 'network' | 'everywhere', needsAdmin: boolean) =>
      `${{ computer: 'On this computer they', network: 'In this network they', everywhere: 'They' }[reach]} can type this address, and ${needsAdmin ? 'you pass their request on to the admins' : 'you let them in'}`,
    address: 'Address',
    code: 'Code, to get in by address without asking',
    codeAsking: 'Code, to ask the admins by address',
    making: 'Making a code…',
    terms: (minutes: number) =>
      `For one person, for ${minutes} more ${minutes === 1 ? 'minute' : 'minutes'}.`,
    used: (name: string) => `${name} has joined with this code.`,
    over: 'The time of this code is over.',
    another: 'Make a new code',
  },

  /** Discovery of groups and people in the local network. */
  nearby: {
    title: 'Groups near you',
    search: 'Look for groups in this network',
    nobody:
      'No group is visible here yet. Somebody in it has to switch that on, under “Invite” and “More options”.',
    ask: 'Ask to join',
    /** The app cannot know in advance whether the group admits peers from other networks. */
    elsewhere:
      'Messages travel encrypted. If the group has people elsewhere, Lockstep finds them through HyperDHT, a public network of computers. Those people and computers see your internet address.',
    nameFirst: 'Enter your name first. The group sees it, and knows who asks.',
    asked: 'You have asked to join',
    reaching: 'Trying to reach that computer…',
    waiting: 'Somebody there has to let you in.',
    /** For a guest who has tried the default port. */
    lookForPort: 'If their address does not end in :6001, join with the whole address.',
    nobodyAt: (address: string) =>
      `Nobody answers at ${address}. Check the address, that Lockstep is open there, and that you are in the same network.`,
    failed: {
      declined: 'They have not let you in. Talk to them before you ask again.',
      unanswered: 'Nobody has answered. Tell them to look at Lockstep, and ask again.',
      closed: 'That computer takes no requests from here. Ask for a link or a code.',
      busy: 'Too many people are asking there. Try again in a minute.',
      unreachable:
        'That computer does not answer any more. Check that Lockstep is open there, and ask again.',
      invalid: 'The group has not accepted this computer. Ask again, or use a link.',
    },
    sameNumber: 'Tell them this number:',
    wantsIn: (name: string, group: string) => `${name} would like to join ${group}.`,
    compare: 'Is this number on their screen? Then it is really them.',
    requests: 'Requests to join',
    wantIn: (people: number, group: string) =>
      `${count(people)} people would like to join${group === '' ? '' : ` ${group}`}.`,
    compareAll: 'Each of them sees their number on their screen.',
    compareSome:
      'Compare each number with that person’s screen. The others have your group’s link, and can choose any name.',
    showMore: (people: number) => `Show ${count(people)} more`,
    letIn: 'Let in',
    letAllIn: 'Let all in',
    passOn: 'Pass on',
    adminsDecide: 'You can pass a request on. An admin then has to say yes.',
    decline: 'Decline',
    unproven: 'They have your group’s link. Anybody can choose any name.',
    later: 'Later',
    declineAll: 'Decline all',
    visible: 'Show this group to people in this network for 15 minutes',
    visibleHint: (group: string) => `They see “${group}” in Lockstep, and ask to join.`,
    visibleOff: (setting: string) => `You have switched off “${setting}” in the settings.`,
  },

  /** Findings of the connection diagnostics. */
  diagnostics: {
    title: 'Why can’t I connect?',
    testing: 'Trying to reach the others, and letting one of them call this computer…',
    again: 'Test again',
    noServer: 'Can’t reach the group’s server',
    server: {
      certificate: (host: string) =>
        `This device doesn’t trust the certificate of ${host}. Check your date and time, and whether your Wi-Fi wants you to sign in. Otherwise tell the person who runs the server.`,
      'private-address': (host: string) =>
        `${host} is in a private network. For your safety, Lockstep doesn’t follow invitations there. Open the invitation in a browser, or ask the person who runs the server.`,
      'no-name': (host: string) =>
        `The name ${host} can’t be found. Check your internet connection, or ask whether the group has moved.`,
      'no-answer': (host: string) =>
        `${host} doesn’t answer. Check your internet connection, or tell the person who runs the server.`,
      'no-upgrade': (host: string) =>
        `${host} answers, but the chat’s connection (a WebSocket) doesn’t get through. Try another network, or tell the person who runs the server.`,
      'not-running': (host: string) =>
        `Lockstep isn’t running at ${host}. Tell the person who runs the server.`,
      refused: (host: string) =>
        `${host} doesn’t let you in. Ask for a new invitation, or tell the person who runs the server.`,
      'other-site': (host: string) =>
        `${host} doesn’t answer the way a group’s server does. Ask whether the group has moved, or tell the person who runs the server.`,
    },
    checkServer: 'On the server, “lockstep status” names the setting to change.',
    allowServer: (origin: string) =>
      `To allow this server, start Lockstep with --file-server=${origin} and --mailbox=ADDRESS, where ADDRESS is the relay’s from the invitation.`,
    allLinked: 'You are connected with everybody in this group.',
    notFound: (who: string) =>
      `${who} is offline, or two routers keep you apart. Somebody whom you both reach brings you together, so a third member helps.`,
    onlyHere: 'Other computers can’t reach this one yet.',
    called: 'Others can reach this computer.',
    alone: 'Nobody else is in this group yet.',
    notCalled:
      'Others can’t reach this computer. A security program on this computer is blocking Lockstep.',
    nobodyToCall:
      'Nobody is here who could call this computer. If others don’t reach you, a security program on this computer may be blocking Lockstep.',
    port: (port: number) => `Lockstep uses port ${port} (TCP).`,
    tried: (addresses: string) => `Addresses that were tried: ${addresses}`,
    letIn:
      'An administrator of this computer can let them in with this command in a terminal (Windows: PowerShell, “Run as administrator”).',
    noAdministrator:
      'Without an administrator, start the group on another computer, and join it from here.',
    elsewhereOff:
      'Some of you are in different networks. Use the same Wi-Fi or VPN, or have an admin make the group work from anywhere and send the others a link.',
    answers: {
      answers: (who: string) => `${who} answers. You will be connected in a moment.`,
      'not-running': (who: string) =>
        `${who}: the computer is there, but Lockstep is not open on it.`,
      'other-program': (who: string, place: string) =>
        `${who}: at ${place} another program answers. Ask for a new invite link.`,
      silent: (who: string) =>
        `${who} is in your network and doesn’t answer. The computer is off, or its firewall keeps you out. This same test on that computer says how to let you in.`,
      'kept-away': (who: string) =>
        `${who} is in your network and can’t be reached. The computer is off, or macOS keeps Lockstep from your network. If you started Lockstep in iTerm, VS Code or the like, quit it and start it in Apple’s Terminal. Otherwise allow it in the System Settings, under Privacy & Security, Local Network. If it is allowed already, switch it off and on again.`,
      'other-network': (who: string, place: string) =>
        `${who} was last in another network, at ${place}.`,
      'behind-router': (who: string, place: string) =>
        `${who} doesn’t answer at ${place}. The computer is off, or a router there lets nobody in.`,
      'no-name': (who: string, place: string) => `${who}: no computer is called ${place}.`,
      'for-itself': (who: string) =>
        `${who} lets no other computer in yet. “Invite people” changes that on their computer.`,
    },
  },
};
