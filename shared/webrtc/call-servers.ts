/** What a call in one group may use to connect its participants. */

/** As `RTCIceServer`. */
export interface IceServer {
  readonly urls: string[];
  readonly username?: string;
  readonly credential?: string;
}

export interface CallServers {
  readonly iceServers: IceServer[];
  /** The device must offer and accept only candidates with private addresses. */
  readonly privateOnly: boolean;
}
