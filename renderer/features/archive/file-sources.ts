/** The files that the readers of exports and archives read. */
import type { ExportFile } from '../../../shared/archive/read-export.ts';
import type { ArchiveSource } from '../../../shared/archive/streams.ts';
import type { MessageId } from '../../../shared/model.ts';
import type { ChatActions } from '../../store/chat-actions.ts';

/** A message's file. It gives no bytes unless all of it is on this device. */
export function attachedSource(
  readFilePart: ChatActions['readFilePart'],
  message: MessageId,
  size: number,
): ArchiveSource {
  return {
    size,
    read: async (at, length) => (await readFilePart({ message, at, length })) ?? new Uint8Array(0),
  };
}

export function localSource(file: File): ExportFile {
  return {
    name: file.name,
    size: file.size,
    read: async (at, length) => new Uint8Array(await file.slice(at, at + length).arrayBuffer()),
  };
}
