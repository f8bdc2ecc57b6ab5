/** Reads the names that Moodle and Canvas give to the entries of a class's download. */

export interface StudentEntry {
  /** The part of the name that all entries of this student share. */
  readonly key: string;
  readonly student: string;
  readonly id: string;
  /** The name under which the student has uploaded a file; empty for a folder of Moodle's. */
  readonly uploaded: string;
}

const MOODLE = /^(?<key>(?<student>.+?)_(?<id>\d+))_assignsubmission_[a-z]+(?:_(?<uploaded>.*))?$/;
const CANVAS = /^(?<student>[^\s\d]+?\d*)(?:_late)?_(?<id>\d{3,})_\d{3,}_(?<uploaded>.+)$/i;
/** Canvas numbers a file whose name the student has uploaded before: peer-1.py. */
const UPLOAD_NUMBER = /-\d+(?=(?:\.tar)?\.\w+$|$)/;

/** Null if neither platform has named the entry. */
export function parseEntryName(name: string, isFolder: boolean): StudentEntry | null {
  const moodle = MOODLE.exec(name)?.groups;
  if (moodle !== undefined) {
    const { id = '', key = '', student = '', uploaded = '' } = moodle;
    return { key, student, id, uploaded };
  }
  const canvas = isFolder ? undefined : CANVAS.exec(name)?.groups;
  if (canvas === undefined) return null;
  const { id = '', student = '', uploaded = '' } = canvas;
  return { key: `${student}_${id}`, student, id, uploaded: uploaded.replace(UPLOAD_NUMBER, '') };
}
